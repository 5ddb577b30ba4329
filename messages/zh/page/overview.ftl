# en: ad870dad
label = 所有分区：每行一个 Broker，每列一个分区
# en: ceffba54
find = 查找分区
# en: 881ef70c
onlyTroubled = 只看异常的
# en: 102b3e49
health =
    .w = 所有副本均同步
    .u = 副本不足
    .m = 低于最小 ISR
    .n = 无 Leader
# en: 6256165d
pageRange = { $first }–{ $last } / { $total }
# en: 9b32de3a
previous = 上一页分区
# en: 816934ec
next = 下一页分区
# en: 82d20bc4
leads = 主导 { $count }
# en: 3802e15c
inSync = { $count }/{ $of } 同步
# en: f0302e4b
recordsBehind = −{ $count }
# en: ddf98c78
legendSummary = 选择分区可查看其日志。方块的含义
# en: 1f0ea44b
legend = 数字是日志的末端。{ $leader } Leader · { $preferred } 首选 Leader · { $eligible } 可当选（ELR） · { $joining } 正加入 ISR · 部分填充：落后 · 虚线：不在 ISR 中 · 斜纹：离线 · 双框：日志分叉 · 波浪线：异常
# en: b12004bf
partitionCount = { $count } 个分区
# en: 8d09b6ea
found = { $found } / { $count } 个分区
# en: 50820d01
troubled =
    .noLeader = { $count } 无 Leader
    .underMinIsr = { $count } 低于最小 ISR
    .underReplicated = { $count } 副本不足
