title = 学习 Kafka 如何保住一条记录
introduction = 观看故事并预测结果，然后亲自尝试。所有关卡都已开放。
start = 开始：{ $title }
resume = 继续：{ $title }
doneCount = 已完成 { $done } / { $all }
kinds =
    .story = 故事
    .challenge = 挑战
    .search = 你的设置对阵搜索
predict = 观看并预测
isDone = 已完成
solvedIn = { $moves ->
    [1] 用 1 步完成
   *[other] 用 { $moves } 步完成
}
predicted = 猜对 { $right } / { $all }
levelNumber = 第 { $chapter } 章，第 { $level } / { $levels } 关
levels = 关卡
previous = 上一关
skip = 跳到下一关
unknownLevel = 课程中没有名为 { $name } 的关卡。
storedLocally = 你的进度和解法只保存在这个浏览器中。
notStored = 嵌入的页面不保存任何内容。离开本页后进度就会消失。
moveProgress = 转移到另一个浏览器
linkLabel = 在那里打开这个链接。它会把你的进度并入那个浏览器已有的进度。
progressAdded = { $count ->
    [1] 已并入链接中的进度：又完成了 1 关。
   *[other] 已并入链接中的进度：又完成了 { $count } 关。
}
badLink =
    .damaged = 带有进度的链接已损坏，可能不完整。没有做任何改动。请重新完整复制。
    .newer = 带有进度的链接来自更新的 Highwater。没有做任何改动。
storageProblems =
    .damaged = 这个浏览器中保存的进度已损坏。它保持原样，新的进度不会保存。
    .newer = 这个浏览器中的进度由更新的 Highwater 保存。它保持原样，新的进度不会保存。
    .refused = 这个浏览器拒绝保存你的进度。离开本页后进度就会消失。
backUp = 备份并重新开始保存
