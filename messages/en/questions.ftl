### The questions of Why. $record is "record G (offset 6)", or "offset 6" where no name is known.

## Before the answer is known. $partition is `none` where the list of questions concerns only one partition.

ask-record = Is { $record } committed?
ask-readable = Can { NODE($consumer) } read { $record }?
ask-acknowledgement = What result did the producer get?
ask-loss = Was this record lost, and if not, where is it?
ask-duplicate = Why is this record in the log more than once?
ask-order = Why is this record out of order?
ask-latency = How long did this write take, and why?
ask-slowest-write = What held up the slowest recent write from { NODE($producer) }?
asked-slowest-write = Why did the slowest recent write from { NODE($producer) } take { DURATION($total) }?
ask-writes = Is { $partition } accepting writes?
ask-placement = Why are the replicas of { $partition } on these brokers?
ask-replica-placement = Does broker { $broker } have a replica of { $partition }?
ask-high-watermark = { $partition ->
    [none] What determines the current high watermark?
   *[other] What determines the high watermark of { $partition }?
}
ask-replica-high-watermark = { $partition ->
    [none] What determines broker { $broker }'s high watermark?
   *[other] What determines broker { $broker }'s high watermark for { $partition }?
}
ask-leadership = { $partition ->
    [none] Which broker is the leader, and why?
   *[other] Which broker is the leader of { $partition }, and why?
}
ask-membership = { $partition ->
    [none] Is broker { $broker } in the ISR?
   *[other] Is broker { $broker } in the ISR of { $partition }?
}
ask-last-stable-offset = { $partition ->
    [none] What is holding back the last stable offset?
   *[other] What is holding back the last stable offset of { $partition }?
}
ask-lag = Is group { $group } lagging on { $partition }?
ask-rebalance = Is group { $group } rebalancing?
ask-commit = What happened to the last commit from { NODE($consumer) }?
ask-transaction = What is the transaction from { NODE($producer) } waiting for?
ask-parked = What is this request waiting for?
ask-message = Where is this message, and is anything delaying it?
ask-client = What is { NODE($node) } waiting for?
ask-session = Is broker { $broker } fenced?
ask-metadata = Is broker { $broker }'s metadata up to date?
ask-quorum = Is the controller quorum working?
ask-controller = What is { NODE($node) } doing?
ask-refusal = Why was this request rejected?
ask-last-refusal = Why was a request from { NODE($node) } rejected?
ask-delivery = Which records did { NODE($consumer) } skip or read twice?
ask-group-delivery = Which records did group { $group } skip or read twice?

## As the heading of an answer

asked-committed = Why is { $record } committed?
asked-not-committed = Why is { $record } not committed?
asked-whether-committed = Is { $record } committed?
asked-where-offset = Where is { $record }?
asked-has-read = Has { NODE($consumer) } read offset { $offset }?
asked-may-read = Can { NODE($consumer) } read { $record }?
asked-not-told = Why doesn't the producer have a result for { $record } yet?
asked-told = What result did the producer get for { $record }?
asked-fate = What happened to { $record }?
asked-why-lost = Why was { $record } lost?
asked-where-record = Where is { $record }?
asked-this-record = this record
asked-duplicate = { $count ->
    [2] Why is { $record } in the log twice?
   *[other] Why is { $record } in the log { $count } times?
}
asked-order = Why is { $record } out of order?
asked-writes-refused = Why aren't writes to { $partition } succeeding?
asked-last-failure = Why did a send from { NODE($node) } fail?
asked-replica = Why does broker { $broker } have a replica of { $partition }?
asked-no-replica = Why doesn't broker { $broker } have a replica of { $partition }?
asked-negative-lag = Why does group { $group } have a negative lag on { $partition }?
asked-high-watermark = { $broker ->
    [none] Why is the high watermark { $high_watermark }?
   *[other] Why is broker { $broker }'s high watermark { $high_watermark }?
}
asked-no-leader = Why is there no active leader?
asked-leads = Why is broker { $broker } the leader?
asked-who-leads = Which broker is the leader, and why?
asked-in-isr = Why is broker { $broker } in the ISR?
asked-joining = Why is broker { $broker } not in the ISR yet?
asked-leaving = Why is broker { $broker } about to leave the ISR?
asked-not-in-isr = Why is broker { $broker } not in the ISR?
asked-not-replicating = Why isn't broker { $broker } replicating { $partition }?
asked-fenced = Why is broker { $broker } fenced?
asked-not-fenced = Why is broker { $broker } not fenced?
asked-what-is-wrong = What is wrong with broker { $broker }?
asked-metadata-behind = Why is broker { $broker }'s metadata out of date?
asked-no-metadata = Why isn't broker { $broker } fetching metadata?
asked-not-committing = Why isn't { NODE($consumer) } committing offsets?
