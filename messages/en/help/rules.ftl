# Kafka's safety rules that a story can switch off: what each demands, and what goes wrong without it.

rule-old-session-ends-first = A restarted broker can't register while its old session might still be alive.
without-old-session-ends-first = Without it (and without new-incarnation-leaves-isr), a restarted leader carries on in
    the same epoch.

rule-new-incarnation-leaves-isr = A broker that re-registers is removed from every ISR and loses its leaderships.
without-new-incarnation-leaves-isr = Without it, a leader that lost records in a restart writes different records at the
    same offsets, in the same epoch.

rule-unclean-shutdown-leaves-elr = After an unclean shutdown, a broker is removed from the ELR, and isn't added to it
    when it leaves an ISR.
without-unclean-shutdown-leaves-elr = Without it, a replica that has lost records is elected as if its log were
    complete.

rule-full-isr-empties-elr = The ELR is cleared once the ISR has min.insync.replicas members.
without-full-isr-empties-elr = Without it, a replica is elected even though it is missing records that were committed
    later.

rule-last-known-leader-is-active = The last known leader must be active to be elected.
without-last-known-leader-is-active = Without it, a fenced broker becomes the leader.

rule-unclean-election-needs-consent = A replica outside the ISR and the ELR can be elected only if the topic allows it.
without-unclean-election-needs-consent = Without it, committed records are lost even though unclean election was never
    enabled.

rule-isr-members-are-active = A broker that is fenced or shutting down can't join an ISR.
without-isr-members-are-active = Without it, a broker the controller considers dead holds back the high watermark or
    becomes the leader.

rule-isr-members-are-current = A broker can be added to an ISR only if the proposal carries its registered broker epoch.
without-isr-members-are-current = Without it, a broker that lost records in a restart joins the ISR based on the log it
    used to have.

rule-truncation-by-epoch = A follower truncates its log only at the point where leader epochs show that it diverges from
    the leader's.
without-truncation-by-epoch = Without it, a follower truncates to its own high watermark, and acknowledged records are
    lost.

rule-divergence-names-epoch = If the leader doesn't have the follower's last epoch, it responds with the closest earlier
    epoch it does have.
without-divergence-names-epoch = Without it, the logs stay diverged after two back-to-back elections.

rule-fetch-fenced-by-leader-epoch = The leader rejects a fetch whose leader epoch differs from its own.
without-fetch-fenced-by-leader-epoch = Without it (and without records-of-known-epochs), a new leader counts a follower
    that hasn't learnt of the election. That follower then truncates committed records to follow an earlier leader.

rule-joins-from-epoch-start = A follower joins the ISR only once it has reached the offset where the leader's epoch
    started.
without-joins-from-epoch-start = Without it, a follower that is missing committed records joins the ISR, because a new
    leader's high watermark is too low.

rule-joins-from-high-watermark = A follower joins the ISR only once it has reached the high watermark.
without-joins-from-high-watermark = Without it, a follower that is missing committed records joins the ISR.

rule-unknown-follower-holds-high-watermark = A follower that hasn't fetched from the leader yet holds back the high
    watermark.
without-unknown-follower-holds-high-watermark = Without it, a new leader commits records that the rest of its ISR
    doesn't have.

rule-leaving-member-holds-high-watermark = A replica that is leaving the ISR holds back the high watermark until the
    controller has accepted its removal.
without-leaving-member-holds-high-watermark = Without it, a record is committed before it reaches a replica that could
    still be elected.

rule-joining-member-holds-high-watermark = A follower holds back the high watermark as soon as it is proposed for the
    ISR.
without-joining-member-holds-high-watermark = Without it, a record is committed before it reaches a replica that could
    be elected as soon as the controller accepts the proposal.

rule-fetch-from-current-incarnation = A fetch with a stale broker epoch is rejected.
without-fetch-from-current-incarnation = Without it, a restarted broker is credited with the position it had before the
    restart.

rule-proposes-current-incarnation = The leader proposes a follower for the ISR only if the follower fetched with its
    registered broker epoch.
without-proposes-current-incarnation = Without it, a restarted broker is proposed for the ISR based on the log it used
    to have.

rule-new-epoch-restarts-fetching = A follower restarts fetching in each new leader epoch, even if the leader hasn't
    changed.
without-new-epoch-restarts-fetching = Without it, the follower's fetches are rejected forever.

rule-answer-is-for-present-offset = A follower ignores any response that isn't for its current fetch offset.
without-answer-is-for-present-offset = Without it (and without answer-is-for-present-epoch), records are appended in the
    wrong place.

rule-answer-is-for-present-epoch = A follower ignores any response that isn't from its current leader epoch.
without-answer-is-for-present-epoch = Without it, a late response from a former leader makes the follower truncate
    committed records or append stale ones.

rule-records-of-known-epochs = A follower never appends records from a leader epoch newer than the one it knows about.
without-records-of-known-epochs = Without it (and without fetch-fenced-by-leader-epoch), a follower that hasn't learnt
    of the new leader replicates from it anyway, and the leader counts its progress.

rule-min-isr-holds-high-watermark = The high watermark doesn't advance while the ISR is smaller than
    min.insync.replicas.
without-min-isr-holds-high-watermark = Without it, a record is committed on fewer replicas than the topic requires.

rule-truncation-forgets-empty-epochs = Truncation removes an epoch that starts at the log end offset, even if no records
    are removed.
without-truncation-forgets-empty-epochs = Without it, the leader keeps telling a follower that its log diverges.

rule-refused-proposal-stays-pending = An ISR proposal that is rejected for a stale partition epoch stays pending until
    new metadata arrives.
without-refused-proposal-stays-pending = Without it, the leader relies on an ISR the controller never had.

rule-duplicates-are-recognised = The leader acknowledges a duplicate batch with its original offsets and doesn't write
    it again.
without-duplicates-are-recognised = Without it, a batch whose acknowledgement was lost is written twice.

rule-sequences-have-no-gaps = The leader accepts a producer's batches only in sequence number order.
without-sequences-have-no-gaps = Without it, a retried batch is stored after batches that were sent later.

rule-consumers-read-committed = A consumer reads only up to the high watermark.
without-consumers-read-committed = Without it, a consumer reads records that could still be lost.

rule-one-vote-per-epoch = A controller votes for only one candidate per epoch.
without-one-vote-per-epoch = Without it, two controllers are elected in the same epoch.

rule-vote-needs-current-log = A controller votes only for a candidate whose metadata log is at least as up to date as
    its own.
without-vote-needs-current-log = Without it, a controller that is missing committed records is elected.

rule-commit-needs-majority = A metadata record is committed once a majority of the voters has it.
without-commit-needs-majority = Without it, an isolated leader commits records that its successor never sees.

rule-only-committed-is-applied = Brokers and standby controllers apply only committed metadata records.
without-only-committed-is-applied = Without it, a broker acts on a decision that the next active controller never made.

rule-read-committed-stops-at-open = A read_committed consumer reads only up to the first open transaction.
without-read-committed-stops-at-open = Without it, the consumer receives records that could still be aborted.

rule-fetch-names-aborted = The response to a read_committed fetch lists the aborted transactions among its records.
without-fetch-names-aborted = Without it, the consumer can't filter out aborted records.

rule-coordinator-fences-old-epochs = Only the producer with the latest epoch for a transactional.id can end a
    transaction.
without-coordinator-fences-old-epochs = Without it, a producer that has been replaced commits its successor's records,
    mistaking them for its own.

rule-transaction-state-is-replicated-first = A transaction coordinator acts on a state change only after the high
    watermark has passed that change's record.
without-transaction-state-is-replicated-first = Without it, the next coordinator loses track of a transaction's
    partitions and outcome.

rule-new-coordinator-resends-markers = A new coordinator sends the markers for every transaction that has been decided
    but not completed.
without-new-coordinator-resends-markers = Without it, the transaction stays open on any partition that missed its
    marker.

rule-leader-asks-transaction-coordinator = The leader checks with the coordinator before a transaction's first write to
    a partition.
without-leader-asks-transaction-coordinator = Without it, a record opens a transaction that no coordinator will ever
    end.

rule-commit-waits-for-high-watermark = A group coordinator acknowledges an offset commit only after the high watermark
    of __consumer_offsets has passed it.
without-commit-waits-for-high-watermark = Without it, an acknowledged commit is lost when its coordinator fails, and
    records are read again.

rule-coordinator-loads-whole-log = A new group coordinator loads its entire log, including the records above its own
    high watermark.
without-coordinator-loads-whole-log = Without it, the most recently acknowledged commits are forgotten, because a new
    leader's high watermark lags behind.

rule-revocation-comes-first = A member is assigned a partition only after the previous owner has given it up or been
    removed.
without-revocation-comes-first = Without it, two members of a group read the same partition.
