# en: 894c7feb
title = 位置
# en: 1ae0eb0b
replica = 副本
# en: fe83393d
leaderKnows = Leader 所知
# en: e1d9944b
notYetKnown = 未知
