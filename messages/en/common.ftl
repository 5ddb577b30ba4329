### Phrases that other messages refer to. A referenced message sees the variables of the message that refers to it.

n-records = { $records ->
    [one] { $records } record
   *[other] { $records } records
}
records-named = { COUNT($names) ->
    [1] record { $names }
   *[other] records { AND($names) }
}
records-between = { $count } records from { $first } to { $last }
records-at = { $named ->
    [none] { OFFSETS($first, $count) }
   *[other] { $named } ({ OFFSETS($first, $count) })
}
n-members = { $members ->
    [one] { $members } member
   *[other] { $members } members
}
n-partitions = { $partitions ->
    [one] { $partitions } partition
   *[other] { $partitions } partitions
}
broker-list = { COUNT($brokers) ->
    [1] broker { $brokers }
   *[other] brokers { AND($brokers) }
}
# Several whole sentences, one after the other.
sentences = { JOIN($all, separator: " ") }
not-known = unknown

# Why a group rebalances. $cause is the engine's name for it.
rebalance-cause = { $cause ->
    [joined] { NODE($member) } joined
    [rejoined] { NODE($member) } requested a new assignment
    [left] { NODE($member) } left
    [session-expired] { NODE($member) } was removed after its session timed out
    [too-slow] { NODE($member) } was removed for not completing the rebalance within max.poll.interval.ms
    [topics-changed] the partitions of its subscribed topics changed
    [write-failed] its assignment couldn't be replicated in __consumer_offsets
   *[other] { $cause }
}
halt-cause = { $why ->
    [disk-full] its disk was full
    [disk-broken] a critical disk had failed
    [duplicate-logs] it found the same partition in two log directories ("Duplicate log directories")
    [misplaced-metadata-log] it found its metadata log in a directory that is no longer configured for it
    [two-leaders] it discovered a second quorum leader for the same epoch
    [forgotten-leadership] the quorum lists it as the leader of an epoch that its disk has no record of
    [logs-differ] its metadata log contradicts the quorum leader's
    [committed-records-missing] the quorum leader is missing metadata that it knows was committed
    [registration-timed-out] it couldn't register with a controller within initial.broker.registration.timeout.ms
   *[other] { $why }
}
