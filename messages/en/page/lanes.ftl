### The expanded timeline. A lane is one of its rows, a band a stretch of a lane with one leader or ISR, and a mark
### one event on a lane.

isr = ISR
offsets = HW / LEO
clients = clients
actions = actions
actsAndViolations = actions, alerts
legend = Lane symbols
legendTitle = What the lanes show
bandLane =
    .leader = Leader of { $partition }
    .isr = ISR of { $partition }
clientLane = Client activity on { $partition }
actLane = Actions, branches and invariant violations
otherPartitions = Other partitions
showInFull = Show { $partition } in full

# The rest describes bands, marks and lanes, for tooltips and screen readers. Without `to`, an interval lasts to the
# end of the run.
interval = { $to ->
    [none] from { CLOCK($from) } s onwards
   *[other] from { CLOCK($from) } s to { CLOCK($to) } s
}
leaderDescription = { $hasLeader ->
    [true] { $band }: leader { $interval }.
   *[false] { $band } { $interval }.
}
isrDescription = ISR { $isr }, { $interval }.
clientEvents =
    .sent = { $records ->
        [0] A producer sent records
        [1] A producer sent { $records } record
       *[other] A producer sent { $records } records
    }
    .acknowledged = { $records ->
        [1] A producer got an acknowledgement for 1 record
        [0] A producer got an acknowledgement
       *[other] A producer got an acknowledgement for { $records } records
    }
    .refused = A broker rejected records that the producer may retry
    .failed = { $records ->
        [0] A call failed permanently
        [1] A call failed permanently for { $records } record
       *[other] A call failed permanently for { $records } records
    }
    .read = { $records ->
        [0] A consumer read records
        [1] A consumer read { $records } record
       *[other] A consumer read { $records } records
    }

# One mark stands for `count` of the `clientEvents`.
clientMark = { $count ->
    [1] { $event } at { CLOCK($time) } s.
   *[other] { $event } ({ $count } events, starting at { CLOCK($time) } s).
}
act = { $isUserAction ->
    [true] Your command at { CLOCK($time) } s: { $line }
   *[false] Story command at { CLOCK($time) } s: { $line }
}
violation = { $invariant } was violated in { $partition } at { CLOCK($time) } s: { $statement }.
fork = The run “{ $name }” branches off at { CLOCK($time) } s.

# The lane of a partition that is not shown in full: "orders-1, led by broker 2, then broker 3 from 9.204 s".
# `earlier` is the description so far.
ledBy = { $leader ->
    [none] { $partition }, no leader
   *[other] { $partition }, led by broker { $leader }
}
thenLedBy = { $leader ->
    [none] { $earlier }, then no leader from { CLOCK($time) } s
   *[other] { $earlier }, then broker { $leader } from { CLOCK($time) } s
}
moreChanges = { $count ->
    [1] { $earlier }, and { $count } more change
   *[other] { $earlier }, and { $count } more changes
}
noOffsets = No offsets.
offsetsDescription = High watermark { $firstHw } to { $lastHw }, log end offset { $firstEnd } to { $lastEnd }.

# What each symbol means, by the symbol's CSS class.
symbols =
    .leader = the leader, coloured by leader epoch
    .nobody = no leader
    .isr = the in-sync replicas
    .offsets = high watermark, with the log end offset (dotted) when it is ahead
    .sent = records sent
    .acknowledged = acknowledged to the producer
    .read = records read by a consumer
    .refused = rejected by a broker
    .failed = failed permanently
    .by-hand = what you did
    .told = what the story did
    .fork = another run branches off
    .finding = an invariant was violated
    .shrunk = another partition whose ISR has shrunk
    .wait = a long wait, which playback shortens
