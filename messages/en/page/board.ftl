### Texts for the state of the cluster, in Kafka's terms: visible labels, and descriptions for tooltips and screen
### readers.

broker = broker { $id }
rack = rack { $rack }
state =
    .starting = starting
    .running = { "" }
    .fenced = fenced
    .stopping = shutting down
    .paused = paused
    .down = down
slowDisk = slow disk
epoch = epoch { $epoch }
isr = { COUNT($isr) ->
    [0] ISR empty
   *[other] ISR { $isr }
}
noLeader = no leader
underReplicated = under-replicated
underMinIsr = under min ISR
leader = leader

# A replica that still acts as the leader, although the controller has named another.
believesToLead = stale leader, epoch { $epoch }
notYetLeader = elected, not yet aware
follower = follower
followerInEpoch = follower, epoch { $epoch }
logOnDisk = offline, log kept
offline = offline
noReplica = no replica
membership =
    .in = in ISR
    .out = out of ISR
    .joining = joining ISR
    .leaving = leaving ISR
preferred = preferred
inElr = ELR

# This and `removing` mark the replicas of a reassignment.
adding = being added
removing = being removed
highWatermark = HW { $offset }
savedOffset = saved { $offset }
flushedOffset = { $offset } flushed

# A tile is a small box that stands for one replica whose log is not drawn. `marks` are words for its role and state.
tileRole =
    .leader = leader
    .believes = stale leader
    .follower = follower
    .offline = offline
brokers = brokers
replicaOn = { $partition } on broker { $broker }
offsetsDescription = { $highWatermark ->
    [none] Log start offset { $logStartOffset }, high watermark unknown, log end offset { $logEndOffset }.
   *[other] Log start offset { $logStartOffset }, high watermark { $highWatermark }, log end offset { $logEndOffset }.
}
flushedDescription = Records below offset { $offset } are flushed to disk.
divergenceDescription = Its log diverges from the leader's at offset { $offset }.

# What a leader knows of the follower `broker`. The offset is -1 until that has fetched.
followerDescription = { $offset ->
    [-1] Broker { $broker } has not fetched from it in this epoch.
   *[other] It last saw broker { $broker } at offset { $offset }.
}
consumerDescription = Consumer { $node } is at offset { $position }.
acks = acks={ $acks }
fetchAt = { $offset ->
    [none] fetch
   *[other] fetch at { $offset }
}
recordCount = { $count ->
    [1] { $count } record
   *[other] { $count } records
}
recordRange = { $count ->
    [1] record { $first }
   *[other] records { $first }–{ $last }
}
nothingNew = nothing new
acknowledgedRange = { $first ->
    [none] acknowledged
   *[other] { $count ->
        [1] acknowledged { $first }
       *[other] acknowledged { $first }–{ $last }
    }
}

# A message that a fault keeps from being delivered for now.
held = held
addedLatency = { $ms } ms added to each message between { $one } and { $other }
connection = Connection between { $one } and { $other }

# Describes a parked request: one that waits at its broker until it can be answered.
parkedRequest = { $kind ->
    [produce] waiting for HW { $offset }
   *[other] fetch waiting at offset { $offset }
}
parkedDescription = Parked on broker { $broker }, from { $from }: { $what }
messageDescription = { $api } from { $from } to { $to }: { $what }

# Facts about a record. They are the lines of its tooltip, and together its label.
recordPlace = Offset { $offset }, epoch { $epoch }
recordName = record { $name }
transactionRoles =
    .open = in an open transaction
    .committed = in a committed transaction
    .aborted = in an aborted transaction
    .commit-marker = a commit marker
    .abort-marker = an abort marker
noKey = no key
key = key { $key }
noValue = no value
value = value { $value }
fromProducer = from { $producer }
committed = { $isCommitted ->
    [true] below the high watermark
   *[false] at or above the high watermark
}
