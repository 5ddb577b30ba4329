# en: ff9b8429
extent = 显示内容
# en: 122dc0fd
moment = 此刻
# en: 5d10c450
interval = 一个区间
# en: fe57f106
dark = 深色背景
# en: f92f78ef
speed = GIF 的速度
# en: e4e22410
gifDuration = GIF 播放 { $seconds } s，上限是 { $most } s。SVG 和 PNG 为每条解说显示一张图。
# en: 2279e732
intervalReversed = 区间的终点早于起点。
# en: 9281a443
download = 下载 { $format }
# en: ede1aa31
downloadGif = GIF 动图 …
# en: ab36563c
loading = 正在加载编码器 …
# en: 129fdfe0
encoding = 正在生成文件
# en: f4a1cabd
stop = 停止
# en: ed3e82b1
stopped = 已停止。
# en: c34a00ad
saved = 已下载 { $name }，{ $kilobytes } KB。
# en: 9455bbf1
encoderNotLoaded = 无法加载编码器。请重试。
# en: 58d28482
failed = 浏览器无法绘制图片。SVG 不需要这一步。
