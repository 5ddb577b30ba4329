### Texts of an exported picture. `story` is the story's title.

footer = { $story } · at { CLOCK($time) } s · Highwater

# The SVG's `<title>`, without and with a caption in the picture.
title = { $story }, at { CLOCK($time) } s
outcome = In the end: { $outcome }
clusterSize = { $brokers ->
    [1] { $partitions } partitions on { $brokers } broker.
   *[other] { $partitions } partitions on { $brokers } brokers.
}
titleWithHeadline = { $story }, at { CLOCK($time) } s: { $headline }
