# en: 95216e41
title = 指标（JMX）
# en: 9a1dc772
note = 这个进程当前上报的值。PerSec 指标是它启动以来的累计次数。
