# en: 408ea337
site-skip = 跳到正文
# en: 0bdbb12a
site-description = 看 Apache Kafka 如何复制一个分区。在浏览器里发送记录、改变 acks、让 Broker 崩溃、回到过去，并追问原因。
# en: a09da477
site-needs-script = 这是自由探索的静态画面。播放需要 JavaScript 和 WebAssembly，但以下内容无需它们即可阅读：
# en: 32bba2ee
site-compared = Highwater 是 Apache Kafka 4.3 的模型。查看它与真实集群的对比。
# en: 5aad9468
site-trademark = Apache Kafka 是 Apache 软件基金会的商标，该基金会未参与本项目。
# en: c70eb25f
site-model-made = 本译文由模型生成。
# en: 55eae72c
site-chapters = 章节
# en: a3df0ca1
site-on-this-page = 本页内容
# en: 71de92cc
site-kinds = 故事、错误和设置
# en: f70e0659
site-stories-title = 关于 Kafka，你想知道什么？
# en: d07574e5
site-stories-description = 每个故事回答一个关于副本复制的问题，并附有一个可以观看、回退和修改的集群。
# en: 8e5f2168
site-other-stories = 更多故事
# en: 652938c3
site-story-length = { $steps } 步 · { $minutes } 分钟
# en: 36fe8477
site-not-kafka = 这个故事关闭了 Kafka 的一条安全规则，以展示该规则防止了什么。
# en: c3c85987
site-answer = 答案
# en: af588ed8
site-change-it = 在 Highwater 中修改
# en: 77fe7527
site-steps = 逐步讲解
# en: e3df7517
site-play-from-here = 从这里播放
# en: 67c71c17
site-in-this-story = 本故事中
# en: 8564acd6
site-related = 相关故事
# en: 6e99d946
site-embed = 把这个故事放进你自己的页面
# en: f74cdcb6
site-errors = 错误
# en: baf60b37
site-errors-title = Kafka 错误解释
# en: 3ba20a11
site-errors-description = 故事中出现的错误：每个错误的含义，以及集群如何走到这一步。
# en: 94a27a66
site-error-title = { $name }：Kafka 的 { $exception } 是什么意思
# en: c5e1db99
site-name-and-meaning = { $name }：{ $meaning }
# en: 4a301b4b
site-in-java = Java 异常及其默认消息
# en: 4d867892
site-formerly = 旧版客户端（如 { $release }）
# en: 44e54d77
site-error-code = 错误码
# en: 8f2b2b8e
site-retriable = 属于 RetriableException
# en: de8c308a
site-yes = 是
# en: 5e842f1e
site-no = 否
# en: fc6efc8c
site-settings-title = Kafka 设置的实际作用
# en: 458f5303
site-settings-description = 故事所涉及的设置：每项设置的作用，以及 Kafka 的默认值。
# en: 0b3ce322
site-setting-title = Kafka 的 { $name }：含义与默认值
# en: a9c32cd5
site-default = Kafka 默认值
# en: 2bd61187
site-no-default = （未设置）
# en: bc02123f
site-values = 可选值
# en: 56c10828
site-scope = 作用于
# en: ea153b6c
site-scope-topic = 主题
# en: ed30b7a1
site-scope-broker = Broker
# en: 2818662a
site-scope-controller = 控制器
# en: 23153ae6
site-scope-producer = 生产者
# en: 31b6912d
site-scope-consumer = 消费者
# en: 8bfd78d5
site-example = 示例
# en: d7b12b26
site-stories-about = 相关故事
# en: 72498758
site-stories-with = 顺带涉及它的故事（{ $count }）
# en: 6475fc55
site-search-title = 你在找什么？
# en: e9492e4b
site-search-description = 搜索关于 Kafka 副本复制的故事、错误、设置以及手册。
# en: 3348fab0
site-search-needs-script = 搜索需要 JavaScript。
# en: 4a1d9604
site-search-loading = 正在加载搜索…
# en: 8b05dc2d
site-search-failed = 无法加载搜索。在输入框中按回车键重试。
# en: df1f78ed
site-search-none = 没有匹配的内容。请换个说法，或输入错误的名称。
# en: 628dff8a
site-search-found = 最接近的排在前面
# en: b43e6c55
site-browse = 也可以浏览列表：
# en: 05b84179
site-kind-story = 故事
# en: 52273394
site-kind-error = 错误
# en: 8da67a18
site-kind-setting = 设置
# en: b1c70604
site-kind-essay = 学习
# en: 3f68b3f7
site-kind-manual = 手册（英文）
# en: 56c7a27c
meaning-DUPLICATE_BROKER_REGISTRATION = 控制器仍保有使用该 Broker id 的先前进程的有效会话。重启后 Broker 会不断重试，等该会话结束（broker.session.timeout.ms）后才被接纳。
# en: c8cd7df5
meaning-INVALID_REPLICATION_FACTOR = 主题要求的副本数多于已注册的 Broker 数，或少于一个。主题不会被创建。
# en: fda03f06
meaning-UNKNOWN_TOPIC_ID = 该 Broker 不认识请求中的主题 id。主题已被删除，或者 Broker 尚未得知它的存在。
# en: da3fa847
meaning-PREFERRED_LEADER_NOT_AVAILABLE = 首选选举被拒绝，因为分配列表中的第一个副本不在 ISR 中或已不存活。当前 Leader 保持不变。
# en: 6069edde
meaning-NEW_LEADER_ELECTED = 控制器接受了 Leader 提出的 ISR 变更，而该变更完成了一次重分配，使分区换了 Leader。
