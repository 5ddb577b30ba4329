### The pictures of a large or busy cluster.

## The overview: the picture of a whole cluster, with a tile for each replica.

find = find a partition
onlyTroubled = unhealthy only

pageRange = { $first }–{ $last } of { $total }
previous = Previous partitions
next = Next partitions
inSync = { $count } of { $of } in sync

partitionCount = { $count ->
    [1] { $count } partition
   *[other] { $count } partitions
}
troubled =
    .noLeader = { $count } without a leader
    .waiting = { $count } with writes waiting
    .underMinIsr = { $count } under min ISR
    .underReplicated = { $count } under-replicated
stalled = stalled
label = The whole cluster: each broker with its partitions
wholeCluster = ‹ Whole cluster

holds = partitions: { $count }
morePartitions = More partitions on this broker: { $count }
moreBrokers = brokers not shown: { $count }
noRoomForTiles = no room for the partitions
andInternal = { $partitions } + { $count } internal
brokersDown = { $count } of { $of } brokers down
rackActions = Actions for rack { $rack }
tilesOf = tiles: { $topic }
deletedTopic = { $topic } deleted

## Tapes: the picture of a busy cluster, in which each record is a mark that glides through the high watermark.

# The top row. With acks=0 the producer gets no acknowledgements, so the row is called `sent`.
told = the producer’s view
    .short = producer’s view
    .shorter = producer
sent = what the producer has sent
    .short = what it has sent
    .shorter = sent
# Takes the place of that row's marks while the producer writes to a leader that has been replaced.
sendsTo = still sends to broker { $id }
    .short = to broker { $id }
    .shorter = → { $id }
# Below that broker's name.
staleLeader = stale leader
    .short = stale

# Stands before the first partition's number.
watermark = high watermark
    .short = watermark
    .shorter = HW
whyStalled = Why is it stalled?
whyLost = Why the loss?
lost = ✕ { $count } lost
lostAfterNumber = { $count } lost
lostEarlier = { $count } lost earlier
holdsLost = lost records on its disk: { $count }
truncated = truncated { $count }
    .short = truncated
truncatedLost = { $count ->
    [1] truncated { $count } lost record
   *[other] truncated { $count } lost records
}
truncatedSomeLost = truncated { $count } records, { $lost } of them lost
    .short = truncated { $count } ({ $lost } lost)
leavesIsr = leaves the ISR in { $seconds } s
    .short = out in { $seconds } s
    .shorter = { $seconds }s
awaitsController = stays in the ISR until the controller responds
    .short = awaits controller
    .shorter = …
willReject = The ISR is about to be too small: acks=all writes will be rejected.
    .short = acks=all writes will be rejected.

allInSync = all replicas in sync
hasRead = has read { $count }
lag = lag { $count }
description = { $partition }: high watermark { $highWatermark }, { $waiting } waiting, { $atRisk } at risk, { $lost } lost.

# Follows the value of acks on a card without the send button. `$time` is such as `0.17 s`.
waits = waits { $time }
tileDescription = { $behind ->
    [0] { $partition } on broker { $broker }: { $marks }, log end offset { $end }
   *[other] { $partition } on broker { $broker }: { $marks }, log end offset { $end }, { $behind } behind
}
