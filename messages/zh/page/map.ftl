# en: 3d50e094
title = 导览与故事
# en: 6f584462
tour = 导览：跳到任意一课
# en: dd6e5eb4
beyondTour = 导览之外：短故事
# en: e361f323
shown = （已完成）
# en: f07d1c86
lessonTopics =
    .copy = 拉取与高水位
    .lose = acks=1 时 Leader 崩溃
    .survive = acks=all 与生产者的重试
    .cutOff = 同步副本（ISR）
    .reject = min.insync.replicas
    .pay = 持续流量下的 acks
    .isolate = 两个 Leader、epoch 与截断
    .spread = 三个分区与首选 Leader
# en: 7a280536
storyTitles =
    .batch = 一个批次：从发送到故障转移
    .duplicates = 重复记录
    .committed = “已提交”的两种含义
    .lag = 两种滞后
    .followerReads = 从 Follower 读取
    .unclean = Unclean 选举
    .controller = 控制器
    .copies = 需要几个副本？
# en: b8790992
storyTopics =
    .batch = 跟着它走完每一步
    .duplicates = 响应丢失后的重试
    .committed = 保存的偏移量不是高水位
    .lag = 消费者的滞后与 Follower 的滞后
    .followerReads = 消费者不出自己的机架
    .unclean = 恢复在线，但记录丢了
    .controller = 写入不经过它
    .copies = 越多越耐故障，成本也越高
# en: 21ae9f3a
allStories = 所有故事
# en: 681ff5b4
essay = 文章
