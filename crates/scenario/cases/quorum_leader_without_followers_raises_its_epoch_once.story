# A leader without followers resigns, keeps about 8 uncommitted records and stays in epoch 2. With a second voter it leads epoch 3.
# Source: observed on 4.3.1.
cluster brokers=3 controllers=3
topic t assignment=1,2,3
settle
begin
crash c2 c3
topic late assignment=1 as=creation
run until c1 role=resigned
expect time at=2.5s..3.4s
run 200s
expect c1 epoch=2 uncommitted=7..8
expect longest-log uncommitted-topics=late
expect creation error=disconnected
start c2
settle
expect quorum leader=c1 epoch=3 topics=late,t
