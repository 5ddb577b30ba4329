### Racks, network splits, bandwidth and disk space on the stage. Sizes and rates arrive as text, such as "1.25 MB".

rackState =
    .up = { "" }
    .partly-down = partly down
    .down = down
isolated = cut off
controls =
    .crash = Crash
    .start = Start
    .isolate = Cut off
    .heal = Heal
moreActions = More actions
split = split
splitDescription = Network split between { $one } and { $other }
resources =
    .networkIn = network in
    .networkOut = network out
    .disk = disk speed
    .both = bandwidth

# `name` is one of `resources`. `replication`, `clients` and `used` are % of `limit`.
idle = { $name } { $limit }/s, idle
inUse = { $name } { $limit }/s: replication { $replication } %, clients { $clients } %
    .short = { $name } { $limit }/s: { $used } % used
throttle = replication throttled to { $rate }/s
    .short = throttle { $rate }/s
disk = disk { $usage }
halted = halted, disk full: { $usage }
    .short = halted: disk full
usage = { $used } of { $capacity }
recovery = recovering its log: { $bytes } to read, { DURATION($micros) } left
    .short = recovering, { DURATION($micros) } left
sizeOfEach = { $size } each
behind = { $bytes } behind
notCatchingUp = not catching up
noRack = no rack
timeLeft = { DURATION($micros) } left
written = written { $rate }/s
copied = copied { $rate }/s
copiedInBursts = copied in bursts, up to { $rate }/s on average
    .short = copied ≤ { $rate }/s
directory = { $path }: { $count ->
    [one] 1 replica
   *[other] { $count } replicas
}
directoryUse = { $path }: { $used } of { $capacity }
directoryBroken = { $path }: broken
directoryOffline = { $why ->
    [full] { $path }: full, offline
    [broken] { $path }: broken, offline
   *[other] { $path }: offline
}
moreDirectories = +{ $count } more disks
inDirectory = in { $path }
movingTo = moving to { $path }
replicaOffline = { $path } has failed
cleanedCell = gone
tombstoneCell = null
undeleted = deleted, but still here
