### What is told after an act: the state of a partition, the way of a record, the list of changes, and what to try next.

narration-in-partition = { $partition }: { $headline }
narration-wait-shortened = That wait is shortened here.
narration-process = { NODE($node) }
narration-error = { error-explained }
narration-error-detail = { $error }: { $detail }

## Who leads

narration-leaderless = Nobody leads. Nothing can be written or read.
narration-leaderless-why = No available copy is known to have every safe record.
narration-single-copies = { $partitions ->
    [one] { $partitions } partition has its only replica on { broker-list }, so no other broker can lead it.
   *[other] { $partitions } partitions have their only replica on { broker-list }, so no other broker can lead them.
}
narration-awaited = { COUNT($brokers) ->
    [0] The controller waits for a copy that may lead.
   *[other] The controller waits for broker { JOIN($brokers, separator: " or ") }.
}
narration-elr-crashed = { COUNT($brokers) ->
    [1] Broker { $brokers } had them all, but crashed: it drops out of the eligible leader replicas (ELR) when it returns.
   *[other] Brokers { AND($brokers) } had them all, but crashed: each drops out of the eligible leader replicas (ELR) when
        it returns.
} With none left, the last leader is elected.
narration-dropped-from-elr = Broker { $broker } is back, but may not lead.
narration-dropped-from-elr-why = It did not stop cleanly and may have lost records, so it has dropped out of the eligible
    leader replicas (ELR).
narration-crashed-leader = You crashed the leader. No new one is named yet.
narration-crashed-several = You crashed { NODE($nodes) }. No new leader is named yet.
narration-leader-down = The leader, broker { $broker }, is down. No new one is named yet.
narration-session-runs = The controller misses its heartbeats, and waits until its session ends.
narration-no-controller = Only the controller can name one, and it is not running.
narration-elected = Broker { $broker } leads now.
narration-elected-unclean = It was not in sync: this is an unclean election, and whatever it lacks is lost.
narration-elected-last-known = No copy was known to be complete, so the last leader was elected. Whatever it lacks is lost.
narration-elected-preferred = It is the preferred leader, the first of the assignment.
narration-turn-to-it = { $has_followers ->
    [true] Followers, producers and consumers turn to it.
   *[false] Producers and consumers turn to it.
}
narration-nothing-lost = It has every record that was safe, so nothing is lost. { $has_followers ->
    [true] Followers and clients turn to it.
   *[false] Clients turn to it.
}

## Who is in sync

narration-brokers-are = { COUNT($brokers) ->
    [1] Broker { $brokers } is
   *[other] Brokers { AND($brokers) } are
}
narration-too-few = { $holds_high_watermark ->
    [false] Fewer than { $needed } copies are in sync (min.insync.replicas): acks=all is refused.
   *[true] Fewer than { $needed } copies are in sync (min.insync.replicas): acks=all is refused, and the high
        watermark stands still.
}
narration-unnoticed = { narration-brokers-are } down, but still counted as in sync.
narration-unnoticed-why = No new record becomes safe until the controller has noticed.
narration-left-isr = { narration-brokers-are } not in sync any more.
narration-lagged = The leader took { broker-list } out of the ISR, after { DURATION($limit) } without catching up
    (replica.lag.time.max.ms).
narration-writing-goes-on = The leader waits only for the copies in sync (the ISR), so writing goes on.
narration-all-in-sync = Every copy is in sync.
narration-any-could-lead = Any of them could lead.
narration-joined-isr = { narration-brokers-are } in sync now.
narration-keeps-leading = Broker { $leader } keeps leading.

## A broker that was started again. $alone: no other broker ever had the end of its log.

narration-back = Broker { $broker } is back.
narration-registers = { $has_old_session ->
    [true] It registers with the controller, once its old session has ended.
   *[false] It registers with the controller, and learns its role.
}
narration-back-with-tail = { $alone ->
    [true] Broker { $broker } is back, with a tail that the leader never had.
   *[false] Broker { $broker } is back, with a tail that the leader lacks.
}
narration-logs-part = It follows broker { $leader } now. Its first fetch shows that their logs diverge at offset { $offset }.
narration-cuts-tail = { $alone ->
    [true] Broker { $broker } cuts off what only it had.
   *[false] Broker { $broker } cuts off what the leader lacks.
}
narration-leader-decides = The leader's log decides, not the longest one. Then it fetches what it lacks.
narration-back-as-follower = Broker { $broker } is back, as a follower.
narration-catches-up = Broker { $leader } leads. A copy counts as in sync once its fetch shows that it has caught up.
narration-back-in-sync = Broker { $broker } is in sync again.
narration-tail-gone = { $alone ->
    [true] What only it had is gone for good.
   *[false] It has cut off what the leader lacks.
}

## The user's record. Its $name is its key, or a letter.

narration-sets-out = Your record is on its way to the leader.
narration-under-way = Record { $name } is being written.
narration-not-written-yet = The leader does not have your record yet.
narration-at-former-leader = Your record is stuck in a request to broker { $broker }, which does not lead.
narration-waits-for-former-leader = The producer waits until broker { $broker } answers or the connection closes, for up
    to { DURATION($timeout) } ({ $setting }). Only then can it try the leader.
narration-waits-for = { $acks ->
    [0] With acks=0 the producer waits for nobody.
    [1] With acks=1 the producer waits for the leader.
   *[all] With acks=all the producer waits for every copy in sync.
}
narration-turned-away = A broker refused it, so the producer looks up the leader and tries again.
narration-in-producer = It still waits in the producer.
narration-last-answer = Its last answer was { error-explained }
narration-leader-obstacle = { $obstacle ->
    [cut] The producer is cut off from the leader, broker { $broker }.
    [held] Messages between the producer and the leader, broker { $broker }, are held.
    [paused] The leader, broker { $broker }, is paused.
    [slow-disk] The leader, broker { $broker }, has a slow disk.
   *[other] The producer waits for the leader, broker { $broker }.
}
narration-holders = { COUNT($brokers) ->
    [1] Only broker { $brokers } has record { $name }.
   *[other] Brokers { AND($brokers) } have record { $name }.
}
narration-waits-for-followers = With acks=all the producer waits until the followers have fetched it.
narration-answers-at-once = With acks=1 the leader answers at once, without waiting for a copy.
narration-at-risk = With acks={ $acks } the producer is done. If this broker crashes now, the record is lost.
narration-done-without-copy = With acks={ $acks } the producer is done, although no follower has the record yet.
narration-fetch-tells = A follower tells the leader that it has a record by fetching the next one.
narration-stands-still = Too few copies are in sync: the high watermark stands still, and no consumer can read it.
narration-counts-on = It is not safe while the leader still waits for { broker-list }.
narration-follower-obstacle = { $obstacle ->
    [cut] The leader waits for broker { $broker }, which is cut off from it.
    [held] The leader waits for broker { $broker }, whose messages are held.
    [paused] The leader waits for broker { $broker }, which is paused.
    [slow-disk] The leader waits for broker { $broker }, whose disk is slow.
    [held-back] The leader waits for broker { $broker }, which is held back.
    [late] The leader waits for broker { $broker }, which is late.
   *[other] The leader waits for broker { $broker }.
} A follower that has not caught up for { DURATION($limit) } (replica.lag.time.max.ms) is taken out of the ISR.
narration-not-at-leader = The leader that the controller has named does not have it.
narration-safe = { $deleted ->
    [true] Record { $name } was committed, and is now deleted.
   *[false] { $alone ->
        [true] Record { $name } is committed, but only one broker has it.
       *[false] Record { $name } is safe.
    }
}
narration-safe-why = { $deleted ->
    [true] The leader's log begins after it.
   *[false] { $everywhere ->
        [true] Every copy in sync has it, so the high watermark has moved past it and consumers may read it.
       *[false] The high watermark has moved past it, so consumers may read it.
    }
}
narration-answer-gets-lost = The next answer to the producer will be lost on its way.
narration-resent = Record { $name } is safe, but the producer does not know.
narration-resent-why = No answer came, so the producer sends the record again.
narration-written-once = Record { $name } was sent again, and written once.
narration-written-once-why = The producer is idempotent: the leader knew the record by its sequence number. With acks=1 it
    would not be.
narration-duplicate = { $count ->
    [2] Record { $name } is in the log twice.
   *[other] Record { $name } is in the log { $count } times.
}
narration-duplicate-why = The producer got no acknowledgement and sent it again. It is not idempotent, so the leader cannot tell a
    retry from a new record.
# Unless $exact, only the newest records were counted.
narration-lost-count = { $exact ->
    [true] { $records }
   *[false] At least { $records }
}
narration-duplicated = { $records ->
    [1] { $count ->
        [2] Record { $name } is in { $partition } twice.
       *[other] Record { $name } is in { $partition } { $count } times.
    }
   *[other] { narration-lost-count } records of { $partition } are duplicated.
}
narration-duplicated-why = { $producer } got no acknowledgement and retried. It is not idempotent, so the leader cannot
    tell a retry from a new record.
narration-overtaken = The order in { $partition } has changed: record { $name } is behind { $later }, which was sent
    later.
narration-overtaken-why = A later batch was written first. { $producer } is not idempotent, so the leader does not check
    the order.
narration-refused = Refused: too few copies are in sync.
narration-refused-why = acks=all needs { $needed } (min.insync.replicas). Nothing was written; the producer keeps trying.
narration-send-failed = The send of your record has failed.
narration-gave-up = The producer has given up on your record.
narration-gave-up-why = No attempt succeeded in time, so it reports a failure to its application.
narration-no-leader-for-record = No leader is there to take your record.
narration-keeps-trying = The producer keeps it, and tries again until a leader answers.
narration-will-send-once = With acks=0 the producer sends it only once, and won't notice if it doesn't arrive.
narration-sent-once = With acks={ $acks } the producer does not send it again.
narration-undecided = What becomes of record { $name } is not decided yet.
narration-undecided-why = { $has_result ->
    [true] It survives only if the next leader has it.
   *[false] It survives if the next leader has it, or if the producer sends it again.
}
narration-safe-now = Record { $name }, which was under way, is safe now.
narration-not-safe-yet = Record { $name } is not safe yet.
narration-still-has-it = The producer still has your record, and tries again.

## Losses

narration-record-lost = Record { $name } is lost.
narration-records-lost = { $records } records are lost.
narration-lost-differently = They were lost in different ways. The newest is record { $name }.
narration-newest-lost = The newest is record { $name }.
narration-only-it-had = Only broker { $broker } had it.
narration-never-finds-out = { $acks ->
    [0] With acks=0 the producer never finds out.
   *[other] The producer reported success (acks={ $acks }), and never finds out.
}
narration-sends-failed = Sends of { $producer } have failed with { $error }.
narration-received-again = { $consumer } has received records of { $partition } again.
narration-skipped = { $consumer } has skipped records of { $partition }.

## The list of changes. $node is whom it happened to, and $other the previous leader or the broker that refused.

narration-partitions = { $more ->
    [0] { AND($names) }
   *[other] { $names } and { $more } more
}
narration-departure = { $why ->
    [session-ended] the controller got no heartbeat from it for a whole session
    [shuts-down] it was shutting down
    [restarted] it had restarted
    [unregistered] it was unregistered
    [moved] a reassignment removed its replica
    [lost-directory] its disk was lost
    [failed-directory] the log directory of its replica had failed
    [unclean] a replica outside the ISR was elected
    [lagged] it had not caught up for { DURATION($limit) } (replica.lag.time.max.ms)
    [never-caught-up] it had not once caught up with this leader's log end
   *[other] { $why }
}
narration-change-lost = { $records ->
    [1] Record { $name } of { $partition } is lost.
   *[other] { $records } records of { $partition } are lost, all in the same way.
} { $cause }
narration-change-leaderless = { $why ->
    [none] Broker { $other } ceased to lead { $partitions }. No other replica could be elected.
   *[other] Broker { $other } ceased to lead { $partitions }: { narration-departure }. No other replica could be elected.
}
narration-change-elected = { $why ->
    [preferred] { narration-was-elected }, as the preferred leader.
    [available] { narration-was-elected }: it was available, and is known to have every safe record.
    [last-known-leader] { narration-was-elected }, as the last known leader: the ISR and the ELR were empty.
    [unclean] { narration-was-elected } in an unclean election: no replica in the ISR or the ELR was available.
    [none] { narration-was-elected }.
   *[other] { narration-was-elected }. Broker { $other } had to give way: { narration-departure }.
}
narration-was-elected = { CAPITAL_NODE($node) } was elected leader of { $partitions }
narration-change-controller = { CAPITAL_NODE($node) } became the active controller: a majority of the voters elected it.
narration-change-truncated = { $why ->
    [truncation] { CAPITAL_NODE($node) } cut { OFFSETS($first, $count) } off { $partitions }, to match the leader's log.
    [power-loss] { CAPITAL_NODE($node) } lost { OFFSETS($first, $count) } of { $partitions } in the power loss: that part was not flushed.
    [disk-loss] { CAPITAL_NODE($node) } lost { OFFSETS($first, $count) } of { $partitions } with its disk.
   *[other] { CAPITAL_NODE($node) } lost { OFFSETS($first, $count) } of { $partitions }.
}
narration-change-metadata-truncated = { CAPITAL_NODE($node) } cut the end off its metadata log, to match its leader's.
narration-change-metadata-lost = { CAPITAL_NODE($node) } leads the quorum without metadata that had been committed. That
    metadata is lost.
narration-change-send-failed = { $is_at_once ->
    [true] { narration-failed-records } failed at { CLOCK($last) } s
   *[false] { narration-failed-records } failed between { CLOCK($first) } s and { CLOCK($last) } s
} with { error-explained }{ $setting ->
    [none] { "" }
   *[other] { " " }{ why-gave-up }
}{ $refusal ->
    [none] { "" }
   *[other] { " " }{ $refusal }
}
narration-failed-records = { $partition ->
    [none] { n-records } of { $producer }
   *[other] { n-records } of { $producer } for { $partition }
}
narration-refused-before = Before that, broker { $broker } had answered { n-records } with { error-explained }
narration-change-produce-refused = Broker { $other } refused records of { $node } for { $partitions } with { error-explained }
narration-change-request-refused = A request was answered with { error-explained }
narration-change-call-failed = A call of { $node } failed with { $error }.
narration-change-left-group = { $why ->
    [not-polling] { $node } left its group: its application had not called poll() for max.poll.interval.ms.
    [session-expired] The coordinator removed { $node } from its group: it got no heartbeat from it for a whole session.
    [too-slow] The coordinator removed { $node } from its group: it had not done its part in a rebalance within
        max.poll.interval.ms.
   *[other] { $node } left its group.
}
narration-change-txn-timed-out = Broker { $other } aborted the transaction of { $why }: it was open for longer than
    transaction.timeout.ms.
narration-change-proposal-refused = The controller refused the ISR that { NODE($node) } proposed for { $partitions } with
    { error-explained }
narration-change-left-isr = { $why ->
    [none] { CAPITAL_NODE($node) } left the ISR of { $partitions }.
   *[other] { CAPITAL_NODE($node) } left the ISR of { $partitions }: { narration-departure }.
}
narration-change-left-elr = { $why ->
    [restarted] { CAPITAL_NODE($node) } dropped out of the ELR of { $partitions }: it had not stopped cleanly.
   *[other] { CAPITAL_NODE($node) } dropped out of the ELR of { $partitions }.
}
narration-change-joined-isr = { $why ->
    [available] { CAPITAL_NODE($node) } joined the ISR of { $partitions }, as its new leader.
    [caught-up] { CAPITAL_NODE($node) } joined the ISR of { $partitions }: its fetch showed that it had caught up.
   *[other] { CAPITAL_NODE($node) } joined the ISR of { $partitions }.
}
narration-change-created = { $node ->
    [none] The controller created { $partitions }, without a leader.
   *[other] The controller created { $partitions }, led by { NODE($node) }.
}
narration-change-more = { $count ->
    [1] One lesser change is not listed.
   *[other] { $count } lesser changes are not listed.
}

## Suggestions, which follow "Try:". $name is a partition, if there are several.

narration-try-send = send a record with acks=all
narration-try-crash = { $name ->
    [none] crash the leader
   *[other] crash the leader of { $name }
}
narration-try-start = start { NODE($nodes) } again
narration-try-risk = risk a record with acks=1
narration-try-crash-now = crash the leader now
narration-try-crash-followers = { $name ->
    [none] crash the followers
   *[other] crash the followers of { $name }
}
narration-try-send-all = send with acks=all
narration-try-commit = commit the transaction
narration-try-story = a story
narration-try-busy-cluster = a busy cluster
narration-try-racks = six brokers in three racks
narration-try-keep-sending = keep sending with acks=all
narration-try-switch-to-acks-1 = switch to acks=1
narration-try-crash-broker = crash broker { $broker }
narration-try-crash-a-leader = crash a leader
narration-try-crash-rack = take rack { $rack } down

## The cluster during steady sending. $partitions is a number.

narration-steady = { $partitions ->
    [1] The producer sends { $rate } records a second.
   *[other] The producer sends { $rate } records a second to { $partitions } partitions.
}
narration-steady-acks = The producer sends with acks={ $acks }.
narration-steady-back = { COUNT($nodes) ->
    [1] { CAPITAL_NODE($nodes) } is back, { narration-steady-sync }.
   *[other] { CAPITAL_NODE($nodes) } are back, { narration-steady-sync }.
}
narration-steady-sync = { $in_sync ->
    [true] and in sync
   *[false] but not in sync yet
}
narration-steady-unnoticed = The controller has not noticed yet.
narration-steady-leads = Broker { $broker } leads { $name } now.
narration-steady-new-leaders = { $partitions } partitions have new leaders.
narration-steady-still-waiting = Writes are still waiting.
narration-steady-partitions = { $partitions ->
    [1] one partition
   *[other] { $partitions } partitions
}
narration-steady-wait-for-leader = Writes to { narration-steady-partitions } are waiting for a leader.
narration-steady-wait-for-copy = With acks=all, writes to { narration-steady-partitions } are waiting for a follower that is down.
narration-steady-unreadable = New records in { narration-steady-partitions } can't be read: too few replicas are in sync.
narration-steady-waited = Writes waited up to { DURATION($wait) }.
narration-steady-nothing-lost = Nothing was lost.
narration-steady-nothing-more-lost = Nothing more was lost.
narration-steady-luck = With acks={ $acks } that was luck.
narration-steady-unknown-partitions = The producer has yet to learn that the topic has grown by { narration-steady-partitions }.
narration-steady-stopped = The producer has stopped sending.
narration-steady-stopped-text = It still tries to deliver the records that are under way.
