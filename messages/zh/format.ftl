# en: 563c20dd
format-microseconds = { $value } µs
# en: 4d4dd4aa
format-milliseconds = { $value } ms
# en: 93f4f9d5
format-seconds = { $value } s
# en: 079569f0
format-minutes = { $seconds ->
    [0] { $minutes } min
   *[other] { $minutes } min { $seconds } s
}
# en: f762c488
format-offsets = { $count ->
    [1] 偏移量 { $first }
   *[other] 偏移量 { $first }–{ $last }
}
# en: e3e4cc10
format-broker = Broker { $id }
# en: c339c0b4
format-brokers = Broker { $ids }
# en: d71b3894
format-controller = 控制器 { $id }
# en: f5e7761b
format-controllers = 控制器 { $ids }
# en: 1eaee93f
format-client = { $name ->
    [producer] 生产者
    [consumer] 消费者
   *[other] “{ $name }”
}
# en: 2acc0676
format-clients = { $names ->
    [producer] 生产者
    [consumer] 消费者
   *[other] 客户端 { $names }
}
# en: 49133fb0
format-spelled = { $count }
# en: fd57870c
format-and = { $others } 和 { $last }
# en: c0b3ff30
format-empty-list = 无
