### The expanded time line. A lane is one of its rows, a band a stretch of a lane with one leader or ISR, and a mark
### one event on a lane.

isr = ISR
offsets = HW / LEO
clients = clients
acts = actions
actsAndViolations = actions, alerts
legend = Lane symbols
legendTitle = What the lanes show
bandLane =
    .leader = Who leads { $partition }
    .isr = Who is in the ISR of { $partition }
clientLane = What clients did and were told in { $partition }
originalRun = original
actLane = Actions, branches and violated invariants
otherPartitions = Other partitions
showInFull = Show { $partition } in full
leaderBand = { $leader ->
    [none] no leader, epoch { $epoch }
   *[other] broker { $leader }, epoch { $epoch }
}

# The rest describes bands, marks and lanes, for tooltips and screen readers. Without `to`, an interval lasts to the
# end of the run.
interval = { $to ->
    [none] from { CLOCK($from) } s on
   *[other] from { CLOCK($from) } s to { CLOCK($to) } s
}
leaderDescription = { $hasLeader ->
    [true] { $band }, leads { $interval }.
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
        [1] A producer was told that 1 record is stored
        [0] A producer was told that records are stored
       *[other] A producer was told that { $records } records are stored
    }
    .refused = A broker refused records; the producer may try again
    .failed = { $records ->
        [0] A call failed permanently, records
        [1] A call failed permanently, { $records } record
       *[other] A call failed permanently, { $records } records
    }
    .read = { $records ->
        [0] A consumer read records
        [1] A consumer read { $records } record
       *[other] A consumer read { $records } records
    }

# One mark stands for `count` of the `clientEvents`.
clientMark = { $count ->
    [1] { $event }, { CLOCK($time) } s.
   *[other] { $event }, { $count } times from here on, { CLOCK($time) } s.
}
act = { $byHand ->
    [true] Your command at { CLOCK($time) } s: { $line }
   *[false] Story command at { CLOCK($time) } s: { $line }
}
violation = { $invariant } does not hold in { $partition }: { $statement }, { CLOCK($time) } s.
fork = The run “{ $name }” branches off at { CLOCK($time) } s.

# The lane of a partition that is not shown in full: "orders-1, led by broker 2, from 9.204 s by broker 3". `earlier`
# is the description so far.
ledBy = { $leader ->
    [none] { $partition }, led by nobody
   *[other] { $partition }, led by broker { $leader }
}
thenLedBy = { $leader ->
    [none] { $earlier }, from { CLOCK($time) } s by nobody
   *[other] { $earlier }, from { CLOCK($time) } s by broker { $leader }
}
moreChanges = { $count ->
    [1] { $earlier }, and { $count } change more
   *[other] { $earlier }, and { $count } changes more
}
noOffsets = No offsets.
offsetsDescription = High watermark { $firstHw } to { $lastHw }, log end offset { $firstEnd } to { $lastEnd }.

# What each symbol means, by the symbol's CSS class.
symbols =
    .leader = who leads, in the color of its leader epoch
    .nobody = no leader
    .isr = the in-sync replicas
    .offsets = high watermark, and log end offset (dotted) where it is ahead
    .sent = records sent
    .acknowledged = acknowledged to the producer
    .read = records read by a consumer
    .refused = refused by a broker
    .failed = failed permanently
    .by-hand = what you did
    .told = what the story did
    .fork = another run branches off
    .finding = an invariant was violated
    .shrunk = another partition, whose ISR has shrunk
    .wait = a long wait, which playback shortens
