### Labels for the messages of the quorum and of coordinators, in everyday words. The inspector shows Kafka's fields.

# By API name. An empty text means no label.
requests =
    .FindCoordinator = who coordinates?
    .JoinGroup = join
    .SyncGroup = my partitions?
    .Heartbeat = heartbeat
    .ConsumerGroupHeartbeat = heartbeat
    .LeaveGroup = leave
    .OffsetCommit = save my offsets
    .OffsetFetch = what is saved?
    .TxnOffsetCommit = offsets
    .AddPartitionsToTxn = add to the transaction
    .AddOffsetsToTxn = add the group
    .EndTxn = end the transaction
    .WriteTxnMarkers = write the marker
responses =
    .FindCoordinator = this broker
    .JoinGroup = joined
    .SyncGroup = assignment
    .Heartbeat = { "" }
    .ConsumerGroupHeartbeat = assignment
    .LeaveGroup = left
    .OffsetCommit = offsets saved
    .OffsetFetch = saved offsets
    .TxnOffsetCommit = pending
    .AddPartitionsToTxn = added
    .AddOffsetsToTxn = added
    .EndTxn = decided
    .WriteTxnMarkers = marker written
vote = { $isPreVote ->
    [true] would you vote for me?
   *[false] vote for me
}
voteAnswer = { $isGranted ->
    [true] yes
   *[false] no
}
fetch = fetch { $offset }
diverging = cut your log
metadata = metadata
