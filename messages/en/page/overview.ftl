### The overview: a grid of brokers by partitions, with one tile for each replica.

label = All partitions: a row for each broker, a column for each partition
find = find a partition
onlyTroubled = only those in trouble

# `TopicView.health` has one letter for each partition of the topic. These are the letters' meanings.
health =
    .w = all replicas in sync
    .u = under-replicated
    .m = under min ISR
    .n = no leader
pageRange = { $first }–{ $last } of { $total }
previous = Previous partitions
next = Next partitions
leads = leads { $count }
inSync = { $count } of { $of } in sync
recordsBehind = −{ $count }
legendSummary = Pick a partition to see its logs. What the tiles mean

# The variables are the symbols on the tiles.
legend = The number is where a log ends. { $leader } leader · { $preferred } preferred leader · { $eligible } may lead
    (ELR) · { $joining } joining the ISR · partly filled: behind · dashed: out of the ISR · hatched: offline · double
    frame: its log diverges · wavy line: in trouble
partitionCount = { $count ->
    [1] { $count } partition
   *[other] { $count } partitions
}
found = { $count ->
    [1] { $found } of { $count } partition
   *[other] { $found } of { $count } partitions
}
troubled =
    .noLeader = { $count } without a leader
    .underMinIsr = { $count } under min ISR
    .underReplicated = { $count } under-replicated
