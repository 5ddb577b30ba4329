# en: 06529d41
introduction = 关闭 Kafka 的一条安全规则，看看它防止了什么。从此刻起对所有进程生效。
# en: f6b9fb28
search = 搜索规则
# en: e46ed25d
noMatch = 没有匹配的规则。
# en: e6217564
source = 始于 { $since } · { $source }
# en: 414429d0
off = 关
# en: 98166aab
on = 开
# en: 921c14fc
switchLabel = 规则 { $name }
