title = 发生了什么
empty = 还没有事件。故事从这里开始。
goToEvent = 跳到这一时刻（开始后的秒数）
showRule = 背后的规则
whyRefused = 为什么被拒绝？
