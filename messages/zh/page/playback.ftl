shortenedWait = { $isBackwards ->
    [true] 等待已缩短：{ DURATION($micros) } 之前
   *[false] 等待已缩短：{ DURATION($micros) } 之后
}
eventBurst = { $micros ->
    [0] { $count } × { $event }
   *[other] { $count } × { $event }，{ DURATION($micros) } 内
}
nothingScheduled = 播放已停止：没有待发生的事了。请启动一个进程，或生产一条记录。
runLimitReached = 播放已停止：一次运行最多一小时模拟时间或一百万步。
clusterAtRest = 集群已平静下来。点“播放”可观看它的心跳和空闲拉取。
nextTimer = 下一个定时器：
goToTimer = 前往
processActs =
    .crash = 强杀 { $processes }
    .stop = 停止 { $processes }
    .start = 启动 { $processes }
    .pause = 暂停 { $processes }
    .resume = 恢复 { $processes }
    .isolate = 孤立 { $processes }
    .roll = 重启 { $processes }
    .power-loss = 断电： { $processes }
    .lose-disk = 磁盘丢失： { $processes }
processCount = { $count } 个进程
controllers = 控制器 { AND($ids) }
