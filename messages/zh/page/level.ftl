# en: 18ec8fd1
title = 经得住考验的设置
# en: d21abc93
tabs =
    .level = 你的设置
# en: a4d5b0c2
task = 为三个 Broker 选择设置。然后搜索会尝试用最多三个故障丢失一条已确认的记录：任意的网络中断，加上一次磁盘丢失。任一 Broker 宕机时，写入还必须能继续。
# en: 6486b3fc
copies = 副本数
# en: cc2d8051
startSearch = 试着攻破它们
# en: 534be9f5
refusesWrites = 还不行。没有丢失任何记录，但一个 Broker 宕机时这些设置会拒绝写入。
# en: fdf66e3b
solved = 完成。搜索没有发现丢失，而且一个 Broker 宕机时写入仍能继续。
# en: ed16450d
closingRemark = 每次确认时都有两个同步副本，丢一块磁盘后仍剩一个可以当 Leader。如果再加上崩溃，三个故障也能攻破这些设置：请在“查看 › 修改”中的“我的设置会丢记录吗？”里试试。
# en: 9b0082c5
finish = 完成课程
