title = 修改运行
tabs =
    .settings = 设置
    .rules = Kafka 的规则
    .story = 故事文本
