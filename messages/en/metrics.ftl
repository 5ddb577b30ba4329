### What Kafka's JMX metrics count. $variant tells apart the beans that report a metric of the same name.

metric-meaning = { $name ->
    [UnderReplicatedPartitions] Partitions led by this broker that have a replica outside the ISR. It is 0 in a healthy
        cluster.
    [UnderMinIsrPartitionCount] Partitions led by this broker whose ISR is below min.insync.replicas. They reject
        acks=all writes.
    [AtMinIsrPartitionCount] Partitions led by this broker whose ISR is exactly at min.insync.replicas. Losing one more
        replica would block acks=all writes.
    [LeaderCount] Partitions led by this broker.
    [PartitionCount] Replicas on this broker, both leaders and followers.
    [ReassigningPartitions] Partitions led by this broker that have replicas being added or removed.
    [IsrShrinksPerSec] How often a leader on this broker has removed a replica from an ISR.
    [IsrExpandsPerSec] How often a leader on this broker has added a replica back to an ISR.
    [FailedIsrUpdatesPerSec] ISR changes that were rejected by the controller or could not be sent.
    [ProducerIdCount] Producer IDs whose sequence numbers this broker is tracking.
    [MaxLag] The largest lag of any follower on this broker, in records, as of its last fetch.
    [FailedPartitionsCount] Partitions that this broker has stopped fetching after an error.
    [OfflinePartitionsCount] Partitions that have no leader, and so can't be written or read.
    [PreferredReplicaImbalanceCount] Partitions whose leader is not the first replica in their assignment.
    [ActiveBrokerCount] Registered brokers that are not fenced.
    [FencedBrokerCount] Registered brokers that are fenced. They can't be leaders or join an ISR.
    [ActiveControllerCount] 1 on the active controller and 0 on the others. A sum of 0 means that no controller is
        active.
    [GlobalTopicCount] The number of topics in the cluster.
    [GlobalPartitionCount] The number of partitions in the cluster.
    [UncleanLeaderElectionsPerSec] Elections of a leader from outside the ISR and ELR, which can lose committed records.
        A second such election is not counted if the partition hasn't recovered from the first.
    [ElectionFromEligibleLeaderReplicasPerSec] Elections of a leader from the ELR because no ISR member was available.
    [BrokerState] 1 is starting, 2 is recovering logs or waiting to be unfenced, 3 is running, 6 is in controlled
        shutdown, and 7 is shutting down.
    [byte-rate] { $variant ->
        [LeaderReplication] Bytes per second sent by throttled replicas to their followers, over the quota window.
       *[FollowerReplication] Bytes per second fetched by throttled replicas from their leaders, over the quota window.
    }
    [PurgatorySize] { $variant ->
        [Produce] Produce requests parked on this broker until the ISR has their records, counted once per partition.
       *[Fetch] Fetch requests parked on this broker until records arrive, counted once per partition.
    }
    [ExpiresPerSec] { $variant ->
        [follower] Follower fetches that timed out with no records. This is normal in an idle cluster.
        [consumer] Consumer fetches that timed out with no records. This is normal in an idle cluster.
       *[DelayedProduceMetrics] Produce requests that timed out before the ISR had their records, counted once per
            partition.
    }
   *[other] { "" }
}
