timeBar = 时间
start = 回到开头
back = 返回
stepBack = 后退一步
playBackwards = 倒放
play = 播放
pause = 暂停
step = 单步
pace = 速度
eventPace = 按事件
steadyPace = 匀速
paceOption = { $kind ->
    [event] 按事件 { $number }×
   *[other] 每秒 { $number } s
}
scrubber = 运行中的位置
stepNumber = 第 { $steps } 步
stepOf = { $step } / { $steps }
slowMotionNote = 慢放已减速的网络
