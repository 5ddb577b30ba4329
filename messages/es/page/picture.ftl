# en: 7639fbfe
footer = { $story } · a los { CLOCK($time) } s · Highwater
# en: b043e086
title = { $story }, a los { CLOCK($time) } s
# en: 12e0b837
outcome = Al final: { $outcome }
# en: 5ffdc5b3
clusterSize = { $brokers ->
    [1] { $partitions } particiones en { $brokers } broker.
   *[other] { $partitions } particiones en { $brokers } brokers.
}
# en: 9de874c7
titleWithHeadline = { $story }, a los { CLOCK($time) } s: { $headline }
