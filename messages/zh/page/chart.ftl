# en: 660ea6ef
title = 指标随时间的变化
# en: 52282220
tabs =
    .alerts = 值得告警
    .all = 所有指标
# en: 8946bb0b
introduction = 每张图是所有运行中进程的总和（MaxLag 取最大值）。PerSec 指标是进程启动以来的累计次数。虚线标出当前显示的时刻。
# en: 338af8df
sampled = 本次运行较长，因此按间隔采样：短暂的峰值可能被漏掉。
# en: 31bf9d42
reading = 正在读取运行…
# en: a1bd7e48
alwaysZero = 始终为 0
# en: 80a1a431
currentValue = { $value ->
    [none] 当前 –
   *[other] 当前 { $value }
}
# en: 42a948d6
goToPeak = 跳到峰值：{ CLOCK($time) } s 时为 { $value }
# en: 7e68455a
change = { $value ->
    [none] { CLOCK($time) } s 起为 未上报
   *[other] { CLOCK($time) } s 起为 { $value }
}
# en: 90e10b2a
outdated = 暂停即可更新图表。
