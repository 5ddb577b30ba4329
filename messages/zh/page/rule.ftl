title = 规则
source = 在 Kafka 源码中：
switchesHeading = 可在“设置”中关闭的部分：
since = 始于 { $version }
isOff = 它在这里已关闭。
