### The text export, and the labels of a sequence diagram.

export-event = { CLOCK($time) }{ "  " }{ $event }
export-event-in = { CLOCK($time) }{ "  " }{ $partition }: { $event }
export-turning-point = { CLOCK($time) }{ "  " }{ JOIN($sentences, separator: " ") }
export-truncated = The interval is too long to show in full.

export-in-flight = { $label } (in flight)
export-undelivered = { $label } (not delivered)
export-partitions = { $partitions ->
    [1] { $content }, { $partition }
   *[other] { $content }, { $partitions } partitions
}
export-error = { $error }
export-client = { $name }
export-api = { $is_of_metadata ->
    [true] Fetch (metadata log)
   *[false] { $api }
}{ $error ->
    [none] { "" }
   *[other] , { $error }
}
export-acknowledged = { $offset ->
    [none] acknowledged
   *[other] acknowledged at { $offset }
}
export-fetch = { $offset ->
    [none] fetch
   *[other] fetch at { $offset }
}
export-fetched = { $records ->
    [0] { $high_watermark ->
        [none] nothing new
       *[other] HW { $high_watermark }
    }
    [1] record { $offset }
   *[other] records { $offset }–{ $last }
}
# $granted is none for a request. $pre_vote is none for a response whose request came before the interval.
export-vote = { $pre_vote ->
    [true] Pre-vote
    [false] Vote for epoch { $epoch }
   *[none] Vote or pre-vote
} { $granted ->
    [true] granted
    [false] rejected
   *[none] requested
}

## The captions that Share proposes for a figure. Its reader has done nothing, so they do not say "you".

figure-leader = Broker { $broker } is the leader of { $partition }.
figure-isr = { COUNT($brokers) ->
    [1] Only broker { $brokers } is in sync.
   *[other] Brokers { AND($brokers) } are in sync.
}
figure-cluster = { $partitions ->
    [one] { $partitions } partition
   *[other] { $partitions } partitions
} on { $brokers ->
    [one] { $brokers } broker.
   *[other] { $brokers } brokers.
}
figure-crashed-leader = The leader{ narration-of-partition } has crashed.
figure-crash = { SUBJECT($nodes) } crashed.
figure-stop = { SUBJECT($nodes) } started a controlled shutdown.
figure-started = { SUBJECT($nodes) } started.
figure-pause = { SUBJECT($nodes) } paused.
figure-resume = { SUBJECT($nodes) } resumed.
figure-isolate = A network fault has isolated { NODE($nodes) }.
figure-cut = The network has been cut { $link }.
figure-heal = { $reconnected ->
    [processes] The network has been restored for { NODE($nodes) }.
    [all] The whole network has been restored.
   *[other] The network has been restored { $link }.
}
figure-waited = Writes are succeeding again, after waiting up to { DURATION($wait) }.
figure-add-broker = { SUBJECT($node) } has joined the cluster.
