title = Posiciones
replica = Réplica
leaderKnows = el líder sabe
notYetKnown = aún no
