# en: 6d100e06
title = 分享
# en: 147550ce
tabs =
    .link = 链接
    .picture = 图片
    .embed = 嵌入
    .more = 更多
# en: 5587fb32
introductions =
    .link = 在这一时刻打开这个故事，包括你做过的所有操作。故事和操作都包含在链接里，服务器上不保存任何内容。
    .embed = 在你自己的页面中从这一时刻开始播放。加载完成前，读者看到的是它的图片。
    .story = 整次运行的故事文本，包含你的操作。可以编辑、保存，也可以在命令行中运行。
    .picture = 用于 README、wiki、聊天或幻灯片：把舞台和解说存为不需要脚本的文件。
    .text = 两个时刻之间的事件日志。
    .diagram = 两个时刻之间的消息，以 Mermaid 图表示，GitHub 和许多文档工具都能渲染。
# en: 978c2cf4
contentLabels =
    .link = 链接
    .embed = 要粘贴的代码
    .story = 故事
    .picture = SVG 图片
    .text = 文本
    .diagram = 时序图
# en: ef8f8183
copyButtons =
    .link = 复制链接
    .embed = 复制代码
    .story = 复制故事
    .picture = 复制 SVG
    .text = 复制文本
    .diagram = 复制时序图
# en: bea57553
localFileNote = 此链接指向你电脑上的文件。以 # 开头的部分可在任何一份 Highwater 中打开。
# en: b1f54f3d
copied = 已复制。
# en: ab63c47e
storyPage = 这个故事还有自己的页面，上面有答案和每一步：
# en: 2c8b58f0
notCopied = 浏览器不允许复制。内容已选中：请按 Ctrl+C，Mac 上按 ⌘C。
# en: d1f17ff5
preview = 预览
# en: e0624acd
from = 从
# en: 73c5e42c
to = 到
# en: eb2e915c
seconds = s
# en: 2eea1185
wholeRun = 整次运行
# en: 93883523
sinceCaption = 从本条解说开始
# en: a472e65e
includeRoutineTraffic = 包含例行流量：心跳、空闲拉取、Metadata、ApiVersions
# en: 4bb30c16
playIt = 播放
# en: 91d18d36
tooLong = 本次运行太长，无法生成链接。可以改为复制故事。
# en: 30f30248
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
