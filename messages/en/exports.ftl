### The text export, and the labels of a sequence diagram.

export-event = { CLOCK($time) }{ "  " }{ $event }
export-event-in = { CLOCK($time) }{ "  " }{ $partition }: { $event }
export-truncated = The interval is too long to show in full.

export-in-flight = { $label } (in flight)
export-undelivered = { $label } (not delivered)
export-partitions = { $partitions ->
    [1] { $content }, { $partition }
   *[other] { $content }, { $partitions } partitions
}
export-error = { $error }
export-api = { $is_of_metadata ->
    [true] Fetch of the metadata log
   *[false] { $api }
}{ $error ->
    [none] { "" }
   *[other] , { $error }
}
export-acknowledged = { $offset ->
    [none] acknowledged
   *[other] acknowledged { $offset }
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
    [false] refused
   *[none] requested
}
