### What if …? The same acts with one setting changed, side by side. $line is a story line.

compare-label = { $name ->
    [client] the { AND($values) } client
    [kafka] Kafka { AND($values) }
   *[other] { $name }={ AND($values) }
}
compare-label-copies = { $one ->
    [true] 1 copy
   *[false] { AND($values) } copies
}
compare-label-rule = { $state ->
    [on] with the rule { $name }
    [off] without the rule { $name }
   *[both] partly without the rule { $name }
}

## Above both runs

compare-headline = { $what ->
    [lost] The same acts. One change decides what is lost.
    [read] The same acts. One change decides whether a lost record was read.
    [duplicated] The same acts. One change decides what is stored twice.
    [reordered] The same acts. One change decides the order of the records.
    [failed] The same acts. One change decides which sends fail.
    [unanswered] The same acts. One change decides which sends are answered.
    [uncommitted] The same acts. One change decides what consumers can read.
    [invariant] The same acts. One change decides whether Kafka’s guarantees hold.
    [wait] The same outcome, but one producer waits longer.
    [leaderless] The same outcome, but one run has no leader for longer.
   *[nothing] The same acts, and the same outcome for the records.
}
compare-difference = The runs first differ after { DURATION($time) }.
compare-no-difference = { $until ->
    [none] Both runs have the same writes, answers, reads and elections, each within { DURATION($tolerance) }.
   *[other] In the first { DURATION($until) }, both runs have the same writes, answers, reads and elections. Later events were not compared.
}
compare-idempotence-follows = { $on ->
    [true] With acks=all, Kafka’s producer is also idempotent by default.
   *[false] Without acks=all, Kafka’s producer is not idempotent either.
}
compare-not-kafka = A run with a rule switched off is not Kafka.

## The outcome of one run. $what is such as "record D" or "5 records".

compare-no-harm = No record is lost or stored twice.
compare-harm = { $harm ->
    [lost] { $count ->
        [one] { CAPITALIZE($what) } is lost, although its send succeeded.
       *[other] { CAPITALIZE($what) } are lost, although their sends succeeded.
    }
    [read] { $count ->
        [one] { CAPITALIZE($what) } was read before it was lost.
       *[other] { CAPITALIZE($what) } were read before they were lost.
    }
    [duplicated] { $count ->
        [one] { CAPITALIZE($what) } is stored more than once.
       *[other] { CAPITALIZE($what) } are stored more than once.
    }
    [reordered] { $count ->
        [one] { CAPITALIZE($what) } is stored after a record that was sent later.
       *[other] { CAPITALIZE($what) } are stored after a record that was sent later.
    }
    [failed] The producer got an error for { $what }.
    [unanswered] The producer has no answer for { $what }.
   *[uncommitted] { $count ->
        [one] The send of { $what } succeeded, but no consumer can read it yet.
       *[other] The sends of { $what } succeeded, but no consumer can read them yet.
    }
}
compare-invariant = The invariant { $invariant } was violated.

compare-fact-acknowledged = Sends that succeeded
compare-acknowledged = { $acknowledged } of { $sent }
compare-fact-wait = Longest wait of a send
compare-longest-wait = { $is_waiting ->
    [true] over { DURATION($longest) }, for record { $name }
   *[false] { DURATION($longest) }, for record { $name }
}
compare-waits = { $median ->
    [none] { $longest }
   *[other] { $longest }; the median is { DURATION($median) }
}
compare-no-wait = none
compare-fact-leaderless = Time without a leader
compare-leaderless = { $time ->
    [0] none
   *[other] { $still ->
        [true] { DURATION($time) }, until the end
       *[false] { DURATION($time) }
    }
}
compare-fact-difference = First difference
compare-instead = { $delay ->
    [0] { $event }
   *[other] { DURATION($delay) } later: { $event }
}
compare-never = That does not happen in this run.

## Acts in the second run

compare-note-left-out = “{ $line }” is left out: { $reason }.
compare-note-overridden = “{ $line }” is left out, because it would undo the change.
compare-note-no-answer = “{ $line }” is left out: with acks=0 there is no answer to lose.
compare-note-rewritten = “{ $line }” is played as “{ $changed }”.
compare-note-unchanged = “{ $line }” cannot take the change: { $reason }.
compare-note-late = “{ $line }” comes { DURATION($delay) } later, because an act before it takes longer.
compare-note-refused = “{ $line }” is answered with { $error }.
compare-note-no-retry = “{ $line }” is played, but no record is sent again: here it drops another message, or none.
compare-note-no-copy = “{ $line }” is played, but broker { $broker } holds no copy.
compare-more-notes = { $count ->
    [one] There is { $count } more such note.
   *[other] There are { $count } more such notes.
}

## Why there is no comparison

compare-unknown-change = “{ $text }” is not a change that can be compared. Choose one from the list.
compare-impossible = { COUNT($notes) ->
    [0] This run has nothing that the change applies to, or too few brokers for it.
   *[other] This change is not possible here. { JOIN($notes, separator: " ") }
}
compare-too-long = This run is too long to compare. The limit is 100,000 steps, and fewer in a large cluster.
compare-failed = The runs cannot be compared: { $reason }.

## What an act has done, in the list of acts that can be moved.

compare-act-sent = { $records ->
    [1] A record was sent to { $topic } with acks={ $acks }.
   *[other] { $records } records were sent to { $topic } with acks={ $acks }.
}
compare-act-steady = Steady sending to { $topic } began, with acks={ $acks }.
