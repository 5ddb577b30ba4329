# en: 2ea1cbe9
rackState =
    .up = { "" }
    .partly-down = 部分宕机
    .down = 宕机
# en: 87126acd
isolated = 失联
# en: 9d217b04
controls =
    .crash = 崩溃
    .start = 启动
    .isolate = 切断
    .heal = 修复
# en: 4161df93
moreActions = 更多操作
# en: 36885341
split = 分割
# en: f8256e74
splitDescription = { $one } 与 { $other } 之间的网络被分割
# en: 0795d3eb
resources =
    .networkIn = 网络入站
    .networkOut = 网络出站
    .disk = 磁盘速度
    .both = 带宽
# en: ac2969dd
idle = { $name } { $limit }/s，空闲
# en: 1cb4bb1e
inUse = { $name } { $limit }/s：复制 { $replication }%，客户端 { $clients }%
    .short = { $name } { $limit }/s：已用 { $used }%
# en: 5b5797cd
throttle = 复制限流 { $rate }/s
    .short = 限流 { $rate }/s
# en: 31d3a796
disk = 磁盘 { $usage }
# en: 1d30db2e
halted = 已终止，磁盘满：{ $usage }
    .short = 已终止：磁盘满
# en: 42e7be58
usage = { $used } / { $capacity }
# en: 231b4856
recovery = 日志恢复中：待读 { $bytes }，还需 { DURATION($micros) }
    .short = 恢复中，还需 { DURATION($micros) }
# en: c4c07f9a
sizeOfEach = 每条 { $size }
# en: 74fdfaed
behind = 落后 { $bytes }
# en: 9853733d
notCatchingUp = 追不上
# en: 6ba05280
noRack = 无机架
# en: c2be88e5
timeLeft = 还需 { DURATION($micros) }
# en: 780a3a29
written = 写入 { $rate }/s
# en: 816496d2
copied = 复制 { $rate }/s
# en: d2f2801c
copiedInBursts = 间歇复制，平均至多 { $rate }/s
    .short = 复制 ≤ { $rate }/s
# en: c655c14f
directory = { $path }：{ $count } 个副本
# en: 5ba0f2a9
directoryUse = { $path }：{ $used } / { $capacity }
# en: 298ae955
directoryBroken = { $path }：损坏
# en: 10308cab
directoryOffline = { $why ->
    [full] { $path }：已满，离线
    [broken] { $path }：损坏，离线
   *[other] { $path }：离线
}
# en: 1cb6c09f
moreDirectories = 另有 { $count } 块磁盘
# en: 22748417
inDirectory = 位于 { $path }
# en: b671d116
movingTo = 正迁往 { $path }
# en: 20b517eb
replicaOffline = { $path } 故障
# en: 81a58927
cleanedCell = 已清
# en: 90a1d15f
tombstoneCell = null
# en: 97be7f5c
undeleted = 已删除，却仍在
