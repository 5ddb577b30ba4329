### The cluster's problems, the faults behind them, and their fixes. Captions, Why and Try all use these.

## Problems. $count is a number of partitions, and $partition the first of them. $because names the cause, or is none.

problem-because = { $because ->
    [none] { "." }
   *[other] : { $because }.
}
problem-clauses = { COUNT($others) ->
    [0] { $last }
   *[other] { JOIN($others, separator: ", ") }, and { $last }
}
problem-faults = { $faults }.
problem-partitions = { $count ->
    [1] { $partition }
   *[other] { $count } partitions
}
problem-offline = { $count ->
    [1] { $partition } has no leader
   *[other] { $count } partitions have no leader
}{ problem-because }
problem-dead-leader = { problem-partitions } can't be written or read until the controller replaces a dead leader{ problem-because }
problem-dead-follower = The controller hasn't yet removed a dead follower from the ISR of { problem-partitions }{ problem-because }
problem-blocked = New records in { problem-partitions } can't be committed{ problem-because }
problem-no-controller = { $has_no_majority ->
    [true] The controllers have no majority
   *[false] There is no active controller
}, so no leader or ISR can change{ problem-because }
problem-under-min-isr = { $count ->
    [1] { $partition } has
   *[other] { $count } partitions have
} fewer in-sync replicas than min.insync.replicas{ problem-because }
problem-under-replicated = { $count ->
    [1] { $partition } is under-replicated
   *[other] { $count } partitions are under-replicated
}{ problem-because }
problem-no-internal-topic = { $topic } can't be created: { $setting } is { $replication_factor }, but the cluster has only
    { $brokers ->
        [one] { $brokers } broker
       *[other] { $brokers } brokers
    }.
problem-writes = { $count ->
    [0] Writes
   *[other] Writes to { problem-partitions }
}
problem-rejected = { problem-writes } are being rejected, because too few replicas are in sync{ problem-because }
problem-stalled = { problem-writes } are { $obstacle ->
    [producer] waiting in the producer
    [metadata] waiting for metadata
    [no-leader] waiting, because there is no leader
    [leader-not-ready] waiting for a working leader
    [restarted] waiting for a leader that has restarted, and can't register until its old session ends
    [leader] waiting for the leader
    [former-leader] waiting for the producer to switch to the new leader
    [too-few] waiting for more in-sync replicas
    [follower] waiting for a follower that can't fetch
    [slow-follower] waiting for a slow follower
    [producer-id] waiting for a producer ID
    [several] waiting
   *[other] still waiting
}{ problem-because }
problem-oldest = The oldest record has been waiting for { DURATION($age) }.
problem-errors = { COUNT($errors) ->
    [1] The last response was { $errors }.
   *[other] The last responses were { AND($errors) }.
}
problem-waiting-records = { CAPITAL_NODE($node) } has { n-records } waiting.
problem-waited = Writes from { $producer } waited up to { DURATION($wait) }.
problem-still-open = Unresolved: { JOIN($all, separator: " ") }

## Losses. Records that were lost in different ways get a share for each. $state is what was wrong with the broker.

problem-lost = { $records ->
    [1] One record is lost
   *[other] { $records } records are lost
}{ problem-because }
problem-share = { $records ->
    [1] one
   *[other] { $records }
} because { $because }
problem-shares = { JOIN($all, separator: "; ") }
problem-more-lost = { $records ->
    [1] One more record is lost, { $total } in all.
   *[other] { $records } more records are lost, { $total } in all.
}
problem-lost-in-all = In all, { $records } records are lost.
problem-lost-earlier = { $records ->
    [1] One record was lost earlier.
   *[other] { $records } records were lost earlier.
}
problem-them = { $records ->
    [1] it
   *[other] them
}
problem-never-appended = the producer sent { problem-them } with acks=0 to broker { $broker }, which { $state ->
    [down] was down
    [paused] was paused
    [cut-off] was cut off
   *[other] never wrote { problem-them }
}
problem-not-copied = broker { $broker } { $state ->
    [crashed] crashed
    [power-lost] lost power
    [down] went down
    [paused] was paused and replaced as leader
    [cut-off] was cut off and replaced as leader
   *[other] was replaced as leader
} before the next leader, broker { $leader }, had copied { problem-them }
problem-deposed-leader = broker { $broker } { $state ->
    [cut-off] was cut off, and accepted
   *[other] accepted
} { problem-them } after broker { $leader } had replaced it as leader
problem-was = { COUNT($brokers) ->
    [1] was
   *[other] were
}
problem-leaders = { COUNT($brokers) ->
    [1] leader
   *[other] leaders
}
problem-leaders-replaced = the { problem-leaders }, { broker-list }, { $state ->
    [crashed] crashed
    [power-lost] lost power
    [down] went down
    [paused] { problem-was } paused
    [cut-off] { problem-was } cut off
   *[other] { problem-was } replaced
}, and the new { problem-leaders } never got { problem-them }
problem-unclean-election = broker { $leader } became leader without { problem-them } in an unclean election
problem-last-known-leader = broker { $leader }, the last known leader, was elected without { problem-them }
problem-unflushed = { broker-list } lost power before flushing { problem-them }
problem-disk-lost = { COUNT($brokers) ->
    [1] the disk of { broker-list } was lost
   *[other] the disks of { broker-list } were lost
}

## Faults, as clauses. $capital: the clause starts a sentence. $also: an earlier one is about the same processes.

fault-nodes = { $capital ->
    [true] { CAPITAL_NODE($nodes) }
   *[false] { NODE($nodes) }
}
fault-also = { $also ->
    [true] { " " }also
   *[false] { "" }
}
fault-nodes-are = { fault-nodes } { COUNT($nodes) ->
    [1] is
   *[other] are
}{ fault-also }
fault-and-isolated = { $is_isolated ->
    [true] { " " }and isolated
   *[false] { "" }
}
fault-down = { fault-nodes-are } down{ fault-and-isolated }
fault-halted = { $is_isolated ->
    [true] { fault-nodes-are } isolated and
   *[false] { fault-nodes }{ fault-also }
} { COUNT($nodes) ->
    [1] has halted
   *[other] have halted
}
fault-paused = { fault-nodes-are } paused{ fault-and-isolated }
fault-isolated = { fault-nodes-are } isolated
fault-client-cut-off = { fault-nodes-are } cut off from every broker
fault-cut-off = { fault-nodes-are } cut off from { NODE($peers) }
fault-ends = { NODE($nodes) } and { NODE($peers) }
fault-cut = { $capital ->
    [true] The link between { $ends } is cut
   *[false] the link between { $ends } is cut
}
fault-held = { $capital ->
    [true] Messages between { $ends } are held
   *[false] messages between { $ends } are held
}
fault-slow-link = { $capital ->
    [true] The link between { $ends } adds { DURATION($by) } to each message
   *[false] the link between { $ends } adds { DURATION($by) } to each message
}
fault-slow-disk = { fault-nodes }{ fault-also } { COUNT($nodes) ->
    [1] has a slow disk, which adds
   *[other] have slow disks, which add
} { DURATION($by) } to each append
fault-broken-disk = { fault-nodes }{ fault-also } has a broken disk
fault-held-back = { fault-nodes-are } held back from fetching
fault-bandwidth = { fault-nodes }{ fault-also } has limited bandwidth

## Fixes, which follow "Try:" or "To fix it,".

fix-resume = resume { NODE($nodes) }
fix-start-them = start { COUNT($nodes) ->
    [1] it
   *[other] them
} again
fix-reconnect = reconnect { NODE($nodes) }
fix-heal = heal the link between { $ends }
fix-release = release the messages between { $ends }
fix-slow-link = remove the delay between { $ends }
fix-slow-disk = restore the disk speed of { NODE($nodes) }
fix-repair = repair the disk of { NODE($nodes) }
fix-release-replicas = let { NODE($nodes) } fetch again
fix-bandwidth = restore the bandwidth of { NODE($nodes) }
fix-disk-space = give { NODE($nodes) } more disk space

## What a trial on a copy of the run has found.

fix-works = To fix it, { $fix }.
fix-or-wait = Otherwise it will resolve on its own in about { DURATION($wait) }.
fix-wait = It will resolve on its own in about { DURATION($wait) }.
fix-loses-records = You could { $fix }, but that loses records, and no safer fix was found.
fix-unclean-election = To get a leader, { $fix ->
    [none] { "" }
   *[other] { $fix }, and then{ " " }
}trigger an unclean election, which loses whatever the new leader lacks.
fix-unknown = No fix was found: neither waiting nor undoing a fault ends it within { DURATION($horizon) }.
fix-prevent-loss = To prevent such a loss, use { JOIN($settings, separator: " with ") }.
fix-prevention-fails = No setting was found that prevents it: even with { JOIN($settings, separator: " and ") }, the same
    run loses records.
fix-prevention-untried = Using { JOIN($settings, separator: " with ") } should prevent such a loss, but that couldn't be
    tested on this run.
fix-fault-of-loss = To clear the fault behind it, { $fix }.
fix-outage = To end the outage, { $fix }.

## Questions

ask-problem = What is wrong?
ask-records = What is wrong with the records?
ask-losses = Why were records lost?
asked-rejected = Why are writes being rejected?
asked-stalled = Why are writes waiting?
asked-blocked = Why can't records be committed?
asked-no-controller = Why is there no active controller?
asked-under-replicated = Why are replicas out of sync?
