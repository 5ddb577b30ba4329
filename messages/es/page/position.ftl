# en: 894c7feb
title = Posiciones
# en: 1ae0eb0b
replica = Réplica
# en: fe83393d
leaderKnows = el líder sabe
# en: e1d9944b
notYetKnown = aún no
