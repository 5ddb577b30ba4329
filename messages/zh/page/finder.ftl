title = 你想了解什么？
search = 搜索故事
placeholder = 问题、设置或错误
examples =
    .lost = 丢失
    .duplicate = 重复
    .restart = 重启
    .slow = 慢
    .isr = ISR
examplesLabel = 常见搜索
otherGroup = 更多故事
isOpen = 当前打开
storyLength = { $steps } 步 · { $minutes } 分钟
resultCount = { $count ->
    [1] 1 个故事
   *[other] { $count } 个故事，最相关的在前
}
noMatch = 没有与“{ $query }”匹配的故事。以下是全部故事。
