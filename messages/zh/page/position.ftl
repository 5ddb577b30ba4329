title = 位置
replica = 副本
leaderKnows = Leader 所知
notYetKnown = 未知
