footer = { $story } · a los { CLOCK($time) } s · Highwater
title = { $story }, a los { CLOCK($time) } s
outcome = Al final: { $outcome }
clusterSize = { $brokers ->
    [1] { $partitions } particiones en { $brokers } broker.
   *[other] { $partitions } particiones en { $brokers } brokers.
}
titleWithHeadline = { $story }, a los { CLOCK($time) } s: { $headline }
