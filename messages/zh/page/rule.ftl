# en: d21ba214
title = 规则
# en: d60e8572
source = 在 Kafka 源码中：
# en: 2ac0caee
switchesHeading = 可在“设置”中关闭的部分：
# en: 67dbe19d
since = 始于 { $version }
# en: 61121396
isOff = 它在这里已关闭。
