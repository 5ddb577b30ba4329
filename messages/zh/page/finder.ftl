# en: 943b7032
title = 你想了解什么？
# en: 23f6ebfc
search = 搜索故事
# en: 07d31bef
placeholder = 问题、设置或错误
# en: 597d3c89
examples =
    .lost = 丢失
    .duplicate = 重复
    .restart = 重启
    .slow = 慢
    .isr = ISR
# en: bcc5f056
examplesLabel = 常见搜索
# en: b1ec8609
otherGroup = 更多故事
# en: e83a2a53
isOpen = 当前打开
# en: f475c544
storyLength = { $steps } 步 · { $minutes } 分钟
# en: 049d8320
resultCount = { $count ->
    [1] 1 个故事
   *[other] { $count } 个故事，最相关的在前
}
# en: 3e5dd611
noMatch = 没有与“{ $query }”匹配的故事。以下是全部故事。
