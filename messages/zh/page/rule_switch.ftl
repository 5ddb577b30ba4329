introduction = 关闭 Kafka 的一条安全规则，看看它防止了什么。从此刻起对所有进程生效。
search = 搜索规则
noMatch = 没有匹配的规则。
source = 始于 { $since } · { $source }
off = 关
on = 开
switchLabel = 规则 { $name }
