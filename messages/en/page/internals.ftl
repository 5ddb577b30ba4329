### Texts of Internals, an optional layer on the stage that shows offsets, metadata lag and all messages in Kafka's own
### terms.

title = Internals
messagesHeading = In flight or parked
noMessages = nothing
more = and { $count } more
logEnd = LEO { $offset }
lastStable = LSO { $offset }
logStart = starts at { $offset }
notHeardYet = leader has not heard from it

# `micros` is the time since the follower was last caught up.
followerLag = late { DURATION($micros) }
highWatermarkWaitsFor = { COUNT($ids) ->
    [0] HW waits for no follower
    [1] HW waits for broker { $ids }
   *[other] HW waits for brokers { $ids }
}

# Labels for the active controller, and for how far each broker has read the metadata log.
active = active
metadata = metadata
metadataOffset = offset { $offset }
metadataBehind = metadata −{ $count }
everyBrokerHasMetadata = every running broker has the newest
brokerBehind = { $count ->
    [1] broker { $id } lacks { $count } record
   *[other] broker { $id } lacks { $count } records
}
elr = ELR { $ids }
minInsync = min.insync.replicas { $count }

# Labels for a producer's counts of records, a consumer's position and lag, parked requests and connections.
sent = sent { $count }
acknowledged = acked { $count }
failed = failed { $count }
waiting = { $count } in accumulator
inFlight = { $count } in flight
position = { $offset ->
    [none] position unknown
   *[other] position { $offset }
}
lag = lag { $lag }
waitedFor = { $request }, for { DURATION($micros) } so far
connectionState = { $from } → { $to } { $state }
