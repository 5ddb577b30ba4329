# en: 25347b30
title = 图例
# en: ed452664
meanings =
    .safe = 偏移量 2 处的记录 C。名称是它的键或一个字母。实心：这个 Broker 知道它已安全。
    .unsafe = 空心：已存储在这里，但还不知道是否安全。
    .epoch = 每个 Leader epoch 有自己的颜色。
    .lost = 虚线：已丢失，或即将被截断。
    .flag = 这个 Broker 所知的高水位。消费者停在这里。
    .fetch = Follower 向 Leader 请求下一个偏移量。
    .ring = 等待中的请求，或定时器。
    .distance = Follower 或消费者落后多少。
    .gauge = 受限的网络或磁盘及其用量（紫色：复制），或日志已复制的比例。
    .split = 网络分割。围住 Broker 的阴影框是一个机架。
    .earlier = 更早的记录未显示。
