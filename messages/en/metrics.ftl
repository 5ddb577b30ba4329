### What Kafka's JMX metrics count. $variant tells apart the beans that report a metric of the same name.

metric-meaning = { $name ->
    [UnderReplicatedPartitions] Partitions led here that have a replica outside the ISR. 0 when all is well.
    [UnderMinIsrPartitionCount] Partitions led here whose ISR is below min.insync.replicas: produce requests with acks=all are refused.
    [AtMinIsrPartitionCount] Partitions led here whose ISR is exactly min.insync.replicas: one more loss stops acks=all.
    [LeaderCount] Partitions led here.
    [PartitionCount] Replicas hosted here, leaders and followers.
    [ReassigningPartitions] Partitions led here that have replicas being added or removed.
    [IsrShrinksPerSec] How often a leader here took a member out of an ISR.
    [IsrExpandsPerSec] How often a leader here let a replica back into an ISR.
    [FailedIsrUpdatesPerSec] Changes of an ISR that the controller refused, or that could not be sent.
    [ProducerIdCount] Producer ids whose sequence numbers are remembered here.
    [MaxLag] The largest lag, in records, of a follower on this broker at its last fetch.
    [FailedPartitionsCount] Partitions that a follower here has given up fetching after an error.
    [OfflinePartitionsCount] Partitions without a leader. They can be neither written nor read.
    [PreferredReplicaImbalanceCount] Partitions not led by the first replica of their assignment.
    [ActiveBrokerCount] Registered brokers that are not fenced.
    [FencedBrokerCount] Registered brokers that are fenced: they lead nothing and join no ISR.
    [ActiveControllerCount] 1 on the active controller and 0 on the others. A sum of 0 means that none is active.
    [GlobalTopicCount] Topics of the cluster.
    [GlobalPartitionCount] Partitions of the cluster.
    [UncleanLeaderElectionsPerSec] Leaders chosen from outside the ISR and the ELR: committed records may be lost. A second one before the partition has recovered is not counted.
    [ElectionFromEligibleLeaderReplicasPerSec] Leaders chosen from the ELR, because the ISR had nobody to lead.
    [BrokerState] 1 starting, 2 recovering its logs or waiting to be unfenced, 3 running, 6 in controlled shutdown, 7 shutting down.
    [byte-rate] { $variant ->
        [LeaderReplication] Bytes per second that throttled replicas have sent to their followers, over the quota window.
       *[FollowerReplication] Bytes per second that throttled replicas have fetched from their leaders, over the quota window.
    }
    [PurgatorySize] { $variant ->
        [Produce] Produce requests parked here until the ISR has their records, each counted once per partition.
       *[Fetch] Fetch requests parked here until records arrive, each counted once per partition.
    }
    [ExpiresPerSec] { $variant ->
        [follower] Followers' fetches that timed out without records. Normal when idle.
        [consumer] Consumers' fetches that timed out without records. Normal when idle.
       *[DelayedProduceMetrics] Produce requests that timed out before the ISR had their records, once per partition.
    }
   *[other] { "" }
}
