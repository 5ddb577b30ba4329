runCount = { $count } 次运行。当前显示：
ownStory = 本页的故事
originalDescription = 不含你的操作的故事
forkedFrom = 在 { CLOCK($time) } s 从“{ $from }”分出
fromOtherStory = 来自另一个故事：{ $title }
nameField = 运行“{ $name }”的名称
isCurrent = 正在显示
goTo = 前往
goToNamed = 前往“{ $name }”的同一时刻
compare = 对比
compareTitle = 在两次运行的同一时刻之间切换。快捷键：在时间栏中按 \
undo = 撤销
redo = 重做
withLaterActs = { $acts ->
    [0] { $origin }
   *[other] { $origin }，随后还有 { $acts } 个操作
}
