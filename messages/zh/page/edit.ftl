# en: f898d03a
title = 修改运行
# en: ad5b298e
tabs =
    .settings = 设置
    .rules = Kafka 的规则
    .story = 故事文本
