# A broker spreads replicas across its disks by count, never by size.
# Source: LogManager.nextLogDirs; ReplicaAlterLogDirsThread.
cluster brokers=1 log.dirs=/data/1,/data/2 log.segment.delete.delay.ms=1000 log.initial.task.delay.ms=1000
capacity b1 6MB
topic photos assignment=1
topic notes assignment=1
topic videos assignment=1
producer shop
begin
say start "Three new replicas were placed on the two disks in turn." "A broker picks the directory with the fewest replicas, so photos and videos ended up sharing /data/1."
focus videos-0 b1
expect b1.photos-0 dir=/data/1
expect b1.notes-0 dir=/data/2
expect b1.videos-0 dir=/data/1
run 20ms
produce photos p{n} count=3 size=900KB from=shop
settle
produce videos v{n} count=3 size=900KB from=shop
settle
say uneven "The /data/1 disk is nearly full, while /data/2 is empty." "A log never spills over onto another disk, and Kafka doesn't move logs automatically. One more record wouldn't fit."
focus videos-0 b1
expect b1.videos-0 leo=3 dir=/data/1
run 20ms
move-replica b1 videos-0 /data/2
run 3s
say moved "A reassignment plan with log_dirs has moved videos to /data/2." "The broker kept serving the log while copying it, and then deleted the old copy. Use kafka-log-dirs to get the sizes you need for planning."
focus videos-0 b1
expect b1.videos-0 dir=/data/2 log=v0,v1,v2
expect videos-0 leader=1 epoch=0
run 20ms
---
   0.000000    -- Three new replicas were placed on the two disks in turn.
   0.020000  > produce photos p{n} count=3 size=900KB from=shop
   0.102094  shop sends 1 record of photos-0 to b1
   0.102094  shop sends 1 record of photos-0 to b1
   0.102094  shop sends 1 record of photos-0 to b1
   0.102468  b1 appends 0 of photos-0: leo 1, hw 1, epoch 0
   0.102468  b1 (leader) photos-0: hw 0 → 1
   0.102468  b1 answers the produce of shop to photos-0: NONE
   0.102543  b1 appends 1 of photos-0: leo 2, hw 2, epoch 0
   0.102543  b1 (leader) photos-0: hw 1 → 2
   0.102543  b1 answers the produce of shop to photos-0: NONE
   0.102618  b1 appends 2 of photos-0: leo 3, hw 3, epoch 0
   0.102618  b1 (leader) photos-0: hw 2 → 3
   0.102618  b1 answers the produce of shop to photos-0: NONE
   0.102767  shop is told: 1 record acknowledged, from 0 of photos-0
   0.102842  shop is told: 1 record acknowledged, from 1 of photos-0
   0.102917  shop is told: 1 record acknowledged, from 2 of photos-0
   0.102917  > produce videos v{n} count=3 size=900KB from=shop
   0.103590  shop sends 1 record of videos-0 to b1
   0.103590  shop sends 1 record of videos-0 to b1
   0.103590  shop sends 1 record of videos-0 to b1
   0.103964  b1 appends 0 of videos-0: leo 1, hw 1, epoch 0
   0.103964  b1 (leader) videos-0: hw 0 → 1
   0.103964  b1 answers the produce of shop to videos-0: NONE
   0.104039  b1 appends 1 of videos-0: leo 2, hw 2, epoch 0
   0.104039  b1 (leader) videos-0: hw 1 → 2
   0.104039  b1 answers the produce of shop to videos-0: NONE
   0.104114  b1 appends 2 of videos-0: leo 3, hw 3, epoch 0
   0.104114  b1 (leader) videos-0: hw 2 → 3
   0.104114  b1 answers the produce of shop to videos-0: NONE
   0.104263  shop is told: 1 record acknowledged, from 0 of videos-0
   0.104338  shop is told: 1 record acknowledged, from 1 of videos-0
   0.104413  shop is told: 1 record acknowledged, from 2 of videos-0
   0.104413    -- The /data/1 disk is nearly full, while /data/2 is empty.
   0.124413  > move-replica b1 videos-0 /data/2
   0.124987  admin has the answer to AlterReplicaLogDirs
   0.277732  b1 has moved videos-0 to /data/2
   1.277732  b1 removes the directory of videos-0
   3.124413    -- A reassignment plan with log_dirs has moved videos to /data/2.
