### Consumer groups on the stage. A saved offset is what Kafka calls a committed offset.

members = { $count ->
    [1] { $count } member
   *[other] { $count } members
}
name = group { $name }
lag = { $lag ->
    [none] lag unknown
   *[other] lag { $lag }
}
epochLabel = { $protocol ->
    [classic] generation { $epoch }
   *[other] group epoch { $epoch }
}
whyLag = Why? The lag of group { $name }
coordinator = { $coordinator ->
    [none] no coordinator
   *[other] { $loading ->
        [true] broker { $coordinator } loads it
       *[false] broker { $coordinator } coordinates
    }
}
addMember = Add a member

saved = { $group } saved { $offset }
    .short = saved { $offset }
savedWithLag = { $group } saved { $offset }, lag { $lag }
    .short = saved { $offset }, lag { $lag }
    .shorter = lag { $lag }
coordinatorRole = coordinator
pending = { $offset } if the transaction commits
    .short = pending { $offset }
nothingSaved = nothing saved
noMembers = no members
rebalancing = rebalancing

# The lines on a member's box. It reads some partitions, and the coordinator thinks that it holds some.
reads = reads { $partitions }
holds = holds { $partitions }
doesNotPoll = does not poll
hasNoPartition = has no partition
notAMember = not a member
partitionCount = { $count ->
    [1] { $count } partition
   *[other] { $count } partitions
}

# What a record of a coordinator holds.
recordKinds =
    .empty = empty
    .open = open
    .commit = commit
    .abort = abort
    .done = done
    .delete = delete
    .group = group
savedAt = at { $offset }
