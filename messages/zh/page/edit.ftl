# en: f898d03a
title = 修改运行
# en: 60309abd
tabs =
    .settings = 设置
    .rules = Kafka 的规则
