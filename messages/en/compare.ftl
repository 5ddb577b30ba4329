### What if …? The same acts with one setting changed, side by side. $line is a story line.

compare-label = { $name ->
    [client] the { AND($values) } client
    [kafka] Kafka { AND($values) }
   *[other] { $name }={ AND($values) }
}
compare-label-copies = { $one ->
    [true] 1 replica
   *[false] { AND($values) } replicas
}
compare-label-rule = { $state ->
    [on] with the rule { $name }
    [off] without the rule { $name }
   *[both] partly without the rule { $name }
}

## Above both runs

# The headline has one such sentence for each run that is worse than the other in some way.
compare-with = { $setting }, { $what }.
compare-with-label = With { $label }
compare-with-mixed-acks = With mixed acks
compare-with-values = With { AND($values) }
compare-with-copies = With replication factor { AND($values) }
compare-with-rule = { $state ->
    [on] With the rule
    [off] Without the rule
   *[both] With the rule partly off
}
# $amount is "more" if the other run has some of this harm too.
compare-worse = { $harm ->
    [lost] { $amount ->
        [one] { compare-one-record } was lost
        [more] more records were lost
       *[some] acknowledged records were lost
    }
    [read] { $amount ->
        [one] { compare-one-record } was read and then lost
        [more] more records were read and then lost
       *[some] records were read and then lost
    }
    [duplicated] { $amount ->
        [one] { compare-one-record } was duplicated
        [more] more records were duplicated
       *[some] records were duplicated
    }
    [reordered] { $amount ->
        [more] more records were stored out of order
       *[some] records were stored out of order
    }
    [invariant] one of Kafka's guarantees was broken
    [offline] { $amount ->
        [one] { $is_only_partition ->
            [true] the partition stayed offline
           *[false] a partition stayed offline
        }
        [more] more partitions stayed offline
       *[some] partitions stayed offline
    }
    [blocked] { $amount ->
        [more] writes were blocked for longer
       *[some] writes were blocked
    }
    [failed] { $amount ->
        [one] { $is_only_write ->
            [true] the send failed
           *[false] a send failed
        }
        [more] more sends failed
       *[some] sends failed
    }
    [wait] { $is_only_write ->
        [true] the write waited longer
       *[false] the slowest write waited longer
    }
    [exposed] { $amount ->
        [one] { compare-one-record } was on only one broker
        [more] more records were on only one broker
       *[some] records were on only one broker
    }
    [unreadable] { $amount ->
        [one] { compare-one-record } never became readable
        [more] more records never became readable
       *[some] records never became readable
    }
    [leaderless] { $amount ->
        [more] a partition had no leader for longer
       *[some] a partition had no leader for a while
    }
    [under-minimum] { $amount ->
        [more] the ISR was below the minimum for longer
       *[some] the ISR fell below the minimum
    }
    [early] acknowledgements came before replication
   *[slower] acknowledgements were slower
}
compare-one-record = { $is_only_write ->
    [true] the record
   *[false] a record
}
compare-no-trade-off = { $is_same ->
    [true] This change made no difference to the writes.
   *[false] This change made little difference to the writes.
}
compare-sending-stops = In both runs, sending stops after { DURATION($time) }.
compare-cut-short = Your run is too long to compare in full, so these numbers may differ from the ones you saw.
compare-difference = The runs first differ after { DURATION($time) }.
compare-no-difference = { $until ->
    [none] Both runs have the same writes, responses, reads and elections, within { DURATION($tolerance) } of each
        other.
   *[other] For the first { DURATION($until) }, both runs have the same writes, responses, reads and elections. Later
        events were not compared.
}
compare-idempotence-follows = { $on ->
    [true] With acks=all, Kafka's producer is also idempotent by default.
   *[false] Without acks=all, Kafka's producer also loses idempotence.
}
compare-not-kafka = With a rule switched off, the cluster no longer behaves like Kafka.

## The figures of one run

compare-fact-acknowledged = Successful sends
compare-acknowledged = { $acknowledged } of { $sent }
compare-fact-wait = Slowest send
compare-waits = { $is_over ->
    [true] { $longest }
   *[false] over { $longest }
}{ $median ->
    [none] { "" }
   *[other] { " " }(median { $median })
}
compare-none = none
compare-fact-blocked = Time with writes blocked
compare-fact-leaderless = Time without a leader
compare-time = { $is_ongoing ->
    [true] { $time }, until the end of the run
   *[false] { $time }
}
compare-fact-difference = First difference
compare-instead = { $delay ->
    [0] { $event }
   *[other] { DURATION($delay) } later: { $event }
}
compare-never = That event doesn't happen in this run.

## Acts in the second run

compare-note-left-out = “{ $line }” was skipped ({ $reason }).
compare-note-overridden = “{ $line }” was skipped because it would undo the change.
compare-note-no-answer = “{ $line }” was skipped because there is no response to lose with acks=0.
compare-note-rewritten = “{ $line }” was run as “{ $changed }”.
compare-note-unchanged = The change could not be applied to “{ $line }” ({ $reason }).
compare-note-late = “{ $line }” ran { DURATION($delay) } later because an earlier action took longer.
compare-note-refused = “{ $line }” failed with { $error }.
compare-note-no-retry = “{ $line }” ran, but no record was resent. In this run it dropped a different message, or
    none at all.
compare-note-no-copy = “{ $line }” ran, but broker { $broker } has no replica.
compare-more-notes = { $count ->
    [one] { $count } more note is not shown.
   *[other] { $count } more notes are not shown.
}

## Why there is no comparison

compare-unknown-change = “{ $text }” is not a change that can be compared. Choose one from the list.
compare-impossible = { COUNT($notes) ->
    [0] The change doesn't apply to anything in this run, or there are too few brokers for it.
   *[other] This change is not possible here. { JOIN($notes, separator: " ") }
}
compare-too-long = This run is too long to compare. The limit is 100,000 steps, or fewer for a large cluster.
compare-failed = The runs cannot be compared: { $reason }.

## What an act has done, in the list of acts that can be moved.

compare-act-sent = { $records ->
    [1] A record was sent to { $topic } with acks={ $acks }.
   *[other] { $records } records were sent to { $topic } with acks={ $acks }.
}
compare-act-steady = A producer started sending continuously to { $topic } with acks={ $acks }.
