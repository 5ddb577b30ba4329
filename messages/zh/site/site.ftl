# en: c1556549
site-description = 看 Apache Kafka 如何复制一个分区。在浏览器里发送记录、改变 acks、让 Broker 崩溃、回到过去，并追问原因。
# en: 154ba359
site-needs-script = 这是自由探索的静态画面。播放需要 JavaScript 和 WebAssembly，但以下内容无需它们即可阅读：
# en: 32bba2ee
site-compared = Highwater 是 Apache Kafka 4.3 的模型。查看它与真实集群的对比。
# en: 0595117a
site-trademark = Apache Kafka 是 Apache 软件基金会的商标，该基金会未参与本项目。
# en: 4e5ed466
site-model-made = 本译文由模型生成。
# en: c9fe90af
site-outline = 目录
# en: 96c43190
site-outline-essay = 阅读文章
# en: 1ac999e9
site-outline-course = 学习课程
# en: 40654f24
site-outline-stories = 浏览故事
# en: a4489a29
site-level-done = 已完成
# en: a3df0ca1
site-on-this-page = 本页内容
# en: 0a3764ab
site-categories = 分类
# en: a3a46385
site-essay = 文章
# en: b14d3b87
site-course = 课程
# en: f70e0659
site-stories-title = 关于 Kafka，你想知道什么？
# en: 3f7ea1a4
site-stories-description = 每个故事回答一个关于副本复制的问题，并附有一个可以观看、回退和修改的集群。
# en: 8e5f2168
site-other-stories = 更多故事
# en: 652938c3
site-story-length = { $steps } 步 · { $minutes } 分钟
# en: 611ecd7e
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
# en: 44f02626
site-embed = 嵌入
# en: 7ff42789
site-embed-paste = 把这段代码粘贴到你的页面中。第一行加载 Highwater，同一页面上的所有故事只需加载一次。
# en: 778683a0
site-embed-host = 要从自己的站点提供 Highwater 的文件，请安装它的软件包并运行下面的命令，它会给出应当改用的脚本地址：
# en: 91970684
site-embed-more = 站点生成器、图和你自己的故事
# en: f74cdcb6
site-errors = 错误
# en: cdc05a87
site-errors-title = Kafka 错误解释
# en: 9f19655b
site-errors-description = 每个错误的含义、原因和处理办法。
# en: 94a27a66
site-error-title = { $name }：Kafka 的 { $exception } 是什么意思
# en: c5e1db99
site-name-and-meaning = { $name }：{ $meaning }
# en: 70bff00a
site-in-java = Java 异常及其默认消息
# en: 4d867892
site-formerly = 旧版客户端（如 { $release }）
# en: 44e54d77
site-error-code = 错误码
# en: e29c5db3
site-retriable = 属于 RetriableException
# en: de8c308a
site-yes = 是
# en: 5e842f1e
site-no = 否
# en: 83eceb0e
site-settings-title = Kafka 设置的实际作用
# en: 1f443bf2
site-settings-description = 每项设置的作用、Kafka 的默认值，以及我们的建议。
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
# en: c098fb83
site-example = 示例
# en: 0942b8c8
site-stories-about = 相关故事
# en: ecae1cca
site-stories-with = 顺带涉及它的故事（{ $count }）
# en: 6475fc55
site-search-title = 你在找什么？
# en: f4aea873
site-search-description = 粘贴一行 Kafka 日志，或搜索排障手册、错误、设置、故事和手册。
# en: 75b33439
site-search-needs-script = 搜索需要 JavaScript。
# en: 58756b0e
site-search-loading = 正在加载搜索…
# en: 6d1d6c5d
site-search-failed = 无法加载搜索。在输入框中按回车键重试。
# en: 45234d7b
site-search-found = 最接近的排在前面
# en: dafe33d8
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
# en: 6e3402d8
site-kind-check = 检查
# en: 0a3547c4
site-check-description = 粘贴你的配置，看看它是否会丢失消息，以及应该改什么。
# en: edb8a246
site-cluster-description = 粘贴 Kafka 工具的输出，看看哪里有风险，以及重启会有什么后果。
# en: fe3d1a70
site-copy = 复制
# en: d898e207
site-copied = 已复制
# en: 8b24bd3e
site-not-copied = 请按 Ctrl+C 或 ⌘C
# en: 4a76220e
site-not-found-title = 这个地址没有页面
# en: c7ef4d98
site-not-found-description = 链接可能已过时或有拼写错误。请搜索你要找的内容。
# en: 8cfaa42d
site-runbooks-title = 你的 Kafka 出了什么问题？
# en: 7ac677a5
site-runbooks-description = 每篇排障手册都从一个症状出发：数据有没有危险，怎样区分原因，该怎么处理。
# en: 2c27fda1
site-paste-line = 粘贴一行日志
# en: a8224a30
site-runbooks-producers = 生产者失败
# en: b6413a4a
site-runbooks-brokers = Broker 和分区
# en: 3660861d
site-runbooks-consumers = 消费者卡住，或收到的记录不对
# en: 1f8ce350
site-danger = 数据有危险吗？
# en: dd58a40d
site-passes = 会自行恢复吗？
# en: b77de74c
site-causes = 原因
# en: bbcc7f12
site-in-the-logs = 日志中的样子
# en: 0133e396
site-printer-java = Java 客户端
# en: 2ed9a783
site-printer-old-java = Java 客户端 3.6
# en: 050dced5
site-printer-librdkafka = librdkafka（Python、.NET、Go）
# en: 12fad1bb
site-printer-sarama = Sarama
# en: 89777ea7
site-printer-kafkajs = KafkaJS
# en: eb073ba2
site-printer-kafka-python = kafka-python
# en: 44d59153
site-printer-broker = Broker
# en: 604de0ce
site-printer-controller = 控制器
# en: 9199499b
site-printer-tool = Kafka 的工具
# en: fd73561e
site-remedy = 处理办法
# en: af878537
site-cost = 代价：
# en: ef21a9e5
site-watch = 在一次运行中看原因和处理办法
# en: 3e3a3b63
site-not-modelled = Highwater 的模型没有这个原因，因此它的处理办法没有运行过。Kafka 中的出处：
# en: c64d25ff
site-paste-title = 检查你自己的集群
# en: b0a19705
site-paste-label = 粘贴这条命令的输出，了解哪里有风险、重启会有什么后果。内容不会离开你的浏览器。
# en: 436a68ae
site-paste-button = 在“你的集群”中打开
# en: 303e43e5
site-runbook-made = 这些输出来自 Highwater 的 Kafka 模型，与图示出自同一次运行。其中有些超时时间被缩短了。
# en: 6c54d9d4
site-second-opinion = 本手册是 Kafka 模型给出的参考意见，不是对你的集群的诊断。
# en: bfedcb98
site-tested-on-kafka = 哪些已在真实集群上测试过
# en: 29b39e68
site-runbooks-about = 排障手册
# en: 7f91e424
site-scope-cluster = 整个集群
# en: fbf78390
site-recommendation = 建议
# en: 39a7a5e0
site-values-compared = 不同取值的对比
# en: a97b2e4b
site-kind-runbook = 排障手册
# en: 4c0cdac3
site-kind-term = 定义
# en: 4e75baee
site-undo = 撤销方法：
# en: 54aa0305
site-alert = 为下一次准备的告警
# en: ebcd8fa1
site-about-commands = 运行命令之前：版本和占位符
# en: b1dd45e3
site-commands-assume = 除非另有说明，这些命令适用于 KRaft 模式的 Kafka 3.6 及更高版本。请把 localhost:9092 换成某个 Broker
    的地址；使用 TLS 或 SASL 时加上 --command-config。如果 Broker 由 systemd、Docker 或 Kubernetes
    管理，请用它们来停止和启动。尖括号中的内容都要替换。
# en: e6f09449
site-value-topic = 受影响的主题。有些工具把它当作正则表达式，其中的点匹配任意字符。
# en: 59a36b19
site-value-partition = 受影响的分区的编号。对每个分区重复该步骤。
# en: fdf8072e
site-value-group = 消费者的 group.id。
# en: bc338345
site-value-transactional-id = 生产者的 transactional.id。
# en: deea13d5
site-value-broker = Broker 的 node.id。
# en: 563c495e
site-value-config-file = 节点的配置文件，如 config/server.properties。请在它的机器上运行命令。
# en: 973a210f
site-value-log-dir = log.dirs 中有该分区或有问题的那一项。请在该 Broker 的机器上运行命令。
# en: 82171527
site-value-server-log = 节点自己的日志文件，默认是 logs/server.log。
# en: d0e70dc6
site-value-backup-dir = log.dirs 之外的一个空目录，空间要足够。
# en: 11c01b8f
site-needs-version = 需要 Kafka { $version } 或更高版本。
# en: aa0aaf74
site-older-command = 旧版本请用
# en: 62b9da6e
site-example-output = 输出示例
# en: ccda6743
site-sign = 看到的现象
# en: 505e3a05
site-cause = 可能的原因
# en: f38307f5
site-confirm = 怎样确认
# en: 7e2160ba
site-first-output = 页首命令的输出示例
# en: 675cc6cb
site-value-consumer-log = 消费者应用的日志文件。
# en: 5f951df2
site-scope-nodes = Broker 和控制器
# en: 7d2a86b3
site-search-none = 没有合适的页面。请换几个词，或从下面选一个症状。
# en: 1aac3f96
site-search-no-page = { $name } 是 Kafka 的错误，但这里没有它的页面。
# en: 8872ccda
site-search-weak = 没有很合适的页面。这些页面只包含其中一些词。你也可以从下面选一个症状。
# en: 1ccbe3df
site-symptoms = 症状
# en: 18cb8ebd
site-releases = 发布版本
# en: 6162f772
site-source = 源代码
