# en: 6d100e06
title = 分享
# en: f6841564
tabs =
    .link = 链接
    .figure = 插图
    .picture = 图片
    .embed = 嵌入
    .more = 更多
# en: 3fd3ba53
introductions =
    .link = 在这一时刻打开这个故事，包括你做过的所有操作。故事和操作都包含在链接里，服务器上不保存任何内容。
    .figure = 用于文档的插图，带有滑块和你的解说。编辑解说，复制代码，再粘贴到页面中。
    .embed = 把 Highwater 本身放进你的页面，读者可以从这一时刻接着操作。加载完成前，读者看到的是它的图片。
    .story = 整次运行的故事文本，包含你的操作。可以编辑、保存，也可以在命令行中运行。
    .picture = 用于 README、wiki、聊天或幻灯片：把舞台和解说存为不需要脚本的文件。
    .text = 两个时刻之间的事件日志。
    .diagram = 两个时刻之间的消息，以 Mermaid 图表示，GitHub 和许多文档工具都能渲染。
# en: 0154a99d
contentLabels =
    .link = 链接
    .figure = 要粘贴的代码
    .embed = 要粘贴的代码
    .story = 故事
    .picture = SVG 图片
    .text = 文本
    .diagram = 时序图
# en: 5055d70f
copyButtons =
    .link = 复制链接
    .figure = 复制插图
    .embed = 复制代码
    .story = 复制故事
    .picture = 复制 SVG
    .text = 复制文本
    .diagram = 复制时序图
# en: 24df2190
localFileNote = 此链接指向你电脑上的文件。以 # 开头的部分可在任何一份 Highwater 中打开。
# en: b1f54f3d
copied = 已复制。
# en: 098e7289
storyPage = 这个故事还有自己的页面，上面有答案和每一步：
# en: 65b4af77
notCopied = 浏览器不允许复制。内容已选中：请按 Ctrl+C，Mac 上按 ⌘C。
# en: c1d0ff52
preview = 预览
# en: e0624acd
from = 从
# en: 73c5e42c
to = 到
# en: eb2e915c
seconds = s
# en: 2eea1185
wholeRun = 整次运行
# en: 709e464f
sinceCaption = 从本条解说开始
# en: df5b3cb4
includeRoutineTraffic = 包含例行流量：心跳、空闲拉取、Metadata、ApiVersions
# en: 4bb30c16
playIt = 播放
# en: 7048e4ce
tooLong = 本次运行太长，无法生成链接。可以改为复制故事。
# en: fdc5a177
emptyInterval = 这两个时刻之间没有事件。
# en: 49f00c38
ownStory = 我自己的故事
# en: 8475979a
characterCount = { $letters } 个字符
# en: acf61990
otherFormats =
    .story = 故事
    .text = 文本
    .diagram = 时序图

# en: ace99c53
format = 格式
# en: 41c07f5d
formats =
    .html = HTML
    .mdx = MDX
    .markdown = Markdown 代码块
    .iframe = iframe
# en: 5a0b07b2
folder = 你的站点在哪里提供这些文件？
# en: b149e7d3
otherOrigin = 其他站点的页面只有在本服务器允许（CORS）时才能加载它们。iframe 不需要这种许可。
# en: 01be5a5e
onlyLocal = 这个地址只在你的电脑上有效。读者需要你站点上的地址，例如 /highwater/。
# en: 8962ff2f
minimalControls = 只带时间栏
# en: 32e88d3b
withScript = 包含 script 标签
# en: a66e9ba0
install = 要把 Highwater 的文件添加到你的网站，请在网站的文件夹中运行：
# en: 8b87ca0a
installLocal = 要把 Highwater 的文件添加到你的网站，请在 Highwater 的源码文件夹中用 npm run package 打包。把生成的文件放进网站的文件夹，然后运行：

# en: 8d03e0ec
warning = 本次运行含有你的主题名和机架名。拿到链接、嵌入代码或导出内容的人都能看到它们。
# en: 4f9db8d5
offer = 可以把它们替换为 topic1、rack1 等。Broker ID、副本分布和设置保持不变。
# en: 92114b30
replace = 替换名称
# en: bb28e72f
keep = 保留名称分享
# en: 0b30248a
pastedNamesTitle = 你的集群（已替换名称）

# en: ff9b8429
extent = 显示内容
# en: 122dc0fd
moment = 此刻
# en: 5d10c450
interval = 一个区间
# en: fe57f106
dark = 深色背景
# en: 3099170b
speed = GIF 的速度
# en: 6bad40ba
gifDuration = GIF 播放 { $seconds } s，上限是 { $most } s。SVG 和 PNG 为每条解说显示一张图。
# en: 13a421e2
intervalReversed = 区间的终点早于起点。
# en: 9281a443
download = 下载 { $format }
# en: ede1aa31
downloadGif = GIF 动图 …
# en: ab36563c
loading = 正在加载编码器 …
# en: bd1ec39a
encoding = 正在生成文件
# en: f4a1cabd
stop = 停止
# en: ed3e82b1
stopped = 已停止。
# en: f21c9a9b
saved = 已下载 { $name }，{ $kilobytes } KB。
# en: 9455bbf1
encoderNotLoaded = 无法加载编码器。请重试。
# en: ea55aada
failed = 浏览器无法绘制图片。SVG 不需要这一步。

# en: 7639fbfe
footer = { $story } · { CLOCK($time) } s · Highwater
# en: 4213286f
pictureTitle = { $story }，{ CLOCK($time) } s
# en: 12e0b837
outcome = 最终：{ $outcome }
# en: 5ffdc5b3
clusterSize = { $brokers } 个 Broker 上的 { $partitions } 个分区。
# en: 9de874c7
titleWithHeadline = { $story }，{ CLOCK($time) } s：{ $headline }

# en: ccea2663
tooManyCaptions = SVG 或 PNG 最多显示 { $most } 条解说，而这个区间更多。请选择更短的区间。
# en: 0d73bbca
gifTooLong = GIF 将播放 { $seconds } s，而上限是 { $most } s。请选择更短的区间或更快的速度。
# en: 5028d3b4
tooManyPixels = 图片将有 { $width } × { $height } 像素，而上限是 { $millions } 百万像素。SVG 没有这个限制。
# en: a9767060
makingFigure = 正在生成插图…
# en: 59ecb38b
figureEnds =
    .first = 开始于
    .last = 结束于
# en: d7f56906
captions = 解说
# en: 23113a5f
captionFields =
    .headline = 第 { $number } 条解说的标题
    .text = 第 { $number } 条解说的正文
# en: a40fa7c4
captionHints =
    .headline = 标题
    .text = 正文（可选）
# en: d5dd75e5
includeCaption = 包含第 { $number } 条解说（{ $time }）
# en: 89ef1d83
restoreCaption = 恢复建议的文字
# en: a8a2272f
figureFormats =
    .markdown = Markdown
    .html = HTML
# en: e702a3ab
figureObstacles =
    .tooManyPartitions = 插图最多显示 { $partitions } 个分区，这个集群的分区更多。“嵌入”没有这个限制。
    .tooManyEvents = 这个范围内发生的事太多：插图最多容纳 { $events } 个事件，事件附近的步数也以此为限。请晚些开始或早些结束。
    .notReproduced = 无法把这个范围写成故事。请选择其他范围，或使用“嵌入”。
# en: c12955d5
playFirst = 还没有发生任何事。请关闭此对话框，发送一条记录或让一个 Broker 崩溃，然后再回来。
# en: 029c1cf4
withoutComparison = 插图只显示一次运行。要分享对比，请使用“嵌入”。
# en: 8d1e1782
slowFigure = 读者的浏览器需要一些时间来计算这次运行。有了录制文件就能立即开始：请对你的页面运行 npx highwater-playground record。
# en: 694bb893
firstFigure = 这是此网站的第一张插图？
# en: 24048fcc
loadScript = 它会输出在页面中加载该元素所需的几行配置，只需添加一次。
