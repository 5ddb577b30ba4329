### The table that lists each replica's offsets.

title = Positions
replica = Replica
leaderKnows = leader knows
notYetKnown = not yet
