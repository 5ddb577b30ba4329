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

compare-headline = { $what ->
    [lost] With the same actions, one change decides what is lost.
    [read] With the same actions, one change decides whether a lost record was read.
    [duplicated] With the same actions, one change decides what is duplicated.
    [reordered] With the same actions, one change decides the order of the records.
    [failed] With the same actions, one change decides which sends fail.
    [unanswered] With the same actions, one change decides which sends get a response.
    [uncommitted] With the same actions, one change decides what consumers can read.
    [invariant] With the same actions, one change decides whether Kafka's guarantees hold.
    [wait] The outcome is the same, but the producer waits longer in one run.
    [leaderless] The outcome is the same, but one run spends longer without a leader.
   *[nothing] The same actions lead to the same outcome for the records.
}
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

## The outcome of one run. $what is such as "record D" or "5 records".

compare-no-harm = No records were lost or duplicated.
compare-harm = { $harm ->
    [lost] { $count ->
        [one] { CAPITALIZE($what) } was lost, even though the send succeeded.
       *[other] { CAPITALIZE($what) } were lost, even though the sends succeeded.
    }
    [read] { $count ->
        [one] { CAPITALIZE($what) } was read before it was lost.
       *[other] { CAPITALIZE($what) } were read before they were lost.
    }
    [duplicated] { $count ->
        [one] { CAPITALIZE($what) } was stored more than once.
       *[other] { CAPITALIZE($what) } were stored more than once.
    }
    [reordered] { $count ->
        [one] { CAPITALIZE($what) } was overtaken by a record that was sent later.
       *[other] { CAPITALIZE($what) } were overtaken by a record that was sent later.
    }
    [failed] The producer got an error for { $what }.
    [unanswered] The producer has had no response for { $what }.
   *[uncommitted] { $count ->
        [one] { CAPITALIZE($what) } was sent successfully, but consumers can't read it yet.
       *[other] { CAPITALIZE($what) } were sent successfully, but consumers can't read them yet.
    }
}
compare-invariant = The invariant { $invariant } was violated.

compare-fact-acknowledged = Successful sends
compare-acknowledged = { $acknowledged } of { $sent }
compare-fact-wait = Slowest send
compare-longest-wait = { $is_waiting ->
    [true] over { DURATION($longest) }
   *[false] { DURATION($longest) }
}{ $name ->
    [none] { "" }
   *[other] , for record { $name }
}
compare-waits = { $median ->
    [none] { $longest }
   *[other] { $longest } (median { DURATION($median) })
}
compare-no-wait = none
compare-fact-leaderless = Time without a leader
compare-leaderless = { $time ->
    [0] none
   *[other] { $still ->
        [true] { DURATION($time) }, until the end of the run
       *[false] { DURATION($time) }
    }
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
