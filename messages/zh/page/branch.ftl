# en: 729a608c
runCount = { $count } 次运行。当前显示：
# en: be7f78db
ownStory = 本页的故事
# en: c6e5b701
originalDescription = 不含你的操作的故事
# en: df81102e
forkedFrom = 在 { CLOCK($time) } s 从“{ $from }”分出
# en: ac7879d8
fromOtherStory = 来自另一个故事：{ $title }
# en: 35278843
nameField = 运行“{ $name }”的名称
# en: 92437b00
isCurrent = 正在显示
# en: 6db1b3ae
goTo = 前往
# en: 487b82e0
goToNamed = 前往“{ $name }”的同一时刻
# en: fc877046
compare = 对比
# en: 3414d865
compareTitle = 在两次运行的同一时刻之间切换。快捷键：在时间栏中按 \
# en: d15e8f13
undo = 撤销
# en: 1899970e
redo = 重做
# en: eb8e24f4
withLaterActs = { $acts ->
    [0] { $origin }
   *[other] { $origin }，随后还有 { $acts } 个操作
}
