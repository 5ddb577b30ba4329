goal = 目标
goalStates =
    .holds = 已满足：
    .open = 尚未满足：
    .broken = 已违反：
moves = 你的操作
moveCount = { $moves ->
    [0] 还没有走。
    [1] 已走 1 步。
   *[other] 已走 { $moves } 步。
}
solvedIn = { $moves ->
    [1] 用 1 步完成。
   *[other] 用 { $moves } 步完成。
}
fewest = { $moves } 步就能做到。
bestKnown = 已知最好成绩是 { $moves } 步。
isFewest = 搜索没有找到更短的办法。
solutionWasShown = 目标已达成。演示的解法不计入成绩：重新开始，自己来解。
failed = 这次尝试已无法达成目标。撤销一步，或重新开始。
time = 时间
timeIsPaused = 在你让它流逝之前，时间是静止的。
nothingHappens = 接下来一分钟只有心跳和空闲拉取。走一步，或者等待。
atRest = 集群已平静下来，目标尚未达成。再走一步，或撤销一步。
moveUnavailable = 这一步已用完，或者现在不能走。Broker 关闭或启动需要几秒钟。
oneStep = 单步
letItRun = 让时间流逝
pause = 停住时间
wait = 等待
waitFor = 等待 { DURATION($micros) }
elapsed = { $seconds } s
startTest = 接受检验
testIsRunning = 检验还没有结束。让时间继续，直到出现结论。
hint = 给我提示
anotherHint = 再给一个提示
showSolution = 演示一种解法
replayOwnSolution = 重放我的解法
solution = 一种解法
