# en: 4445aab9
timeBar = 时间
# en: 400aee43
start = 回到开头
# en: 73f26e91
back = 返回
# en: 4365f61b
stepBack = 后退一步
# en: 228ce276
playBackwards = 倒放
# en: 1f6e1d68
play = 播放
# en: 4e542e6f
pause = 暂停
# en: 3f997ecf
step = 单步
# en: 58b1206b
pace = 速度
# en: fb69880b
eventPace = 按事件
# en: bb2b929e
steadyPace = 匀速
# en: 79b76a28
paceOption = { $kind ->
    [event] 按事件 { $number }×
   *[other] 每秒 { $number } s
}
# en: 29bb3f9e
scrubber = 运行中的位置
# en: 70084afe
stepNumber = 第 { $steps } 步
# en: 92665303
stepOf = { $step } / { $steps }
# en: d61028e0
slowMotionNote = 慢放已减速的网络
