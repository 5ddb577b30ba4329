# en: 19b30701
goal = 目标
# en: c48634a2
goalStates =
    .holds = 已满足：
    .open = 尚未满足：
    .broken = 已违反：
# en: f2ee518a
moves = 你的操作
# en: cee5d697
moveCount = { $moves ->
    [0] 还没有走。
    [1] 已走 1 步。
   *[other] 已走 { $moves } 步。
}
# en: 86c5b29d
solvedIn = { $moves ->
    [1] 用 1 步完成。
   *[other] 用 { $moves } 步完成。
}
# en: 916ea57c
fewest = { $moves } 步就能做到。
# en: 925367c9
bestKnown = 已知最好成绩是 { $moves } 步。
# en: f1718c27
isFewest = 没有已知的更短办法。
# en: 91f95a59
solutionWasShown = 目标已达成。演示的解法不计入成绩：重新开始，自己来解。
# en: cfb26f31
time = 时间
# en: 14790aee
timeIsPaused = 在你让它流逝之前，时间是静止的。
# en: 5c5e4257
beforeTest = 先做操作，再接受测试。
# en: 1c1e89fa
nothingHappens = 接下来一分钟只有心跳和空闲拉取。走一步，或者等待。
# en: 3649c03c
moveUnavailable = 这一步已用完，或者现在不能走。Broker 关闭或启动需要几秒钟。
# en: 6bbea6aa
oneStep = 单步
# en: 484c7fc9
letItRun = 让时间流逝
# en: 1732991d
pause = 停住时间
# en: cfc58872
wait = 等待
# en: 804bf536
waitFor = 等待 { DURATION($micros) }
# en: e2561402
elapsed = { $seconds } s
# en: 610d5e55
startTest = 接受检验
# en: 1e9d2717
hint = 给我提示
# en: ae98775f
anotherHint = 再给一个提示
# en: c524c3e8
showSolution = 演示一种解法
# en: eeb10425
replayOwnSolution = 重放我的解法
# en: 0deac7c2
solution = 一种解法
# en: a70f5d95
tryAgain = 再试一次
# en: 862e29a5
solutionIsOutdated = 这个挑战已有改动，你保存的解法不再能通过。完成标记仍然保留。
# en: 09316063
outcomes =
    .failed = 这次尝试已无法达成目标。
    .rests = 还没达成。请再操作或撤销一步：等待没有用。
    .unknown = 还没达成。这次运行太繁忙，无法推算很远，所以再等一等仍可能改变。
# en: 5ac7110e
notMet = 未达成：“{ $goal }”。
# en: f9380a7b
earlier = 在 { $seconds } s 时：
# en: 85bed4cb
nothingSent = 还没有发送新记录。
# en: faf36ff9
leads = Broker { $broker } 是 { $partition } 的 Leader。
# en: 7f06788c
nobodyLeads = { $partition } 没有 Leader。
# en: 7c6a3579
notItsTurn = 还没轮到 Broker { $broker }：选举会选列表中第一个同步的 Broker。
# en: 863c65f8
watchSlowly = 慢速观看
# en: 882f4179
askWhy = 全部原因
# en: 576cdcb0
unmadeMove = 你还没有执行“{ $move }”。
# en: 6d6dc198
ownSolutionWasReplayed = 目标已达成。这是你自己的解法。
# en: 4af7e784
mistakes =
    .harmful = 错在“{ $move }”：去掉这一步，这次尝试就能成功。
    .wrongChoice = 错在“{ $move }”：换成另一步，这次尝试就能成功。
    .breaksRule = “{ $move }”是一步错棋。
    .tooEarly = “{ $move }”太早了：晚一些执行就能成功。
    .tooLate = “{ $move }”太晚了：缩短它之前的等待就能成功。
    .unprepared = “{ $move }”太早了：在它之前还需要另一步。
    .unfinished = “{ $move }”之后等得太久了：下一步必须更快跟上。
    .needless = 达成目标不需要“{ $move }”。
    .incomplete = 到目前为止没有走错，但达成目标还需要更多步骤。
# en: 2159d432
brokenRule = 它违反了规则“{ $goal }”。
