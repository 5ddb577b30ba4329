# en: 39c38631
warning = 本次运行含有你的主题名和机架名。拿到链接、嵌入代码或导出内容的人都能看到它们。
# en: e66ecabf
offer = 可以把它们替换为 topic1、rack1 等。Broker ID、副本分布和设置保持不变。
# en: 92114b30
replace = 替换名称
# en: bb28e72f
keep = 保留名称分享
# en: ce033aa9
title = 你的集群（已替换名称）
