// What an error of the Kafka protocol, or of a Java client, means for the one who gets it.

const meanings: Record<string, string> = {
  NONE: 'no error.',
  OFFSET_OUT_OF_RANGE: 'the log of this broker does not hold that offset.',
  UNKNOWN_TOPIC_OR_PARTITION: 'this broker does not know the partition, or not yet.',
  LEADER_NOT_AVAILABLE: 'the partition has no leader now.',
  NOT_LEADER_OR_FOLLOWER: 'this broker does not lead the partition. The client looks for the leader again.',
  REQUEST_TIMED_OUT: 'not enough replicas had it in time. What was written stays written.',
  NETWORK_EXCEPTION: 'the connection was lost before the answer. Whether the request was carried out is not known.',
  COORDINATOR_LOAD_IN_PROGRESS:
    'the coordinator still reads its log, or the broker waits for more producer ids. It is tried again.',
  COORDINATOR_NOT_AVAILABLE: 'the coordinator’s partition has no leader, or did not replicate a write in time.',
  NOT_COORDINATOR: 'this broker does not lead the coordinator’s partition. The client looks for it again.',
  ILLEGAL_GENERATION: 'the group has rebalanced since this member last joined.',
  UNKNOWN_MEMBER_ID: 'the sender is not a member of the group, or not any more.',
  MEMBER_ID_REQUIRED: 'a new member is given its id, and joins again with it.',
  REBALANCE_IN_PROGRESS: 'the group is rebalancing. The member has to join again.',
  INVALID_SESSION_TIMEOUT: 'session.timeout.ms is outside what the broker allows.',
  INCONSISTENT_GROUP_PROTOCOL: 'the group has members of the other group.protocol.',
  GROUP_ID_NOT_FOUND: 'the coordinator knows no such group.',
  NON_EMPTY_GROUP: 'the group still has members.',
  FENCED_MEMBER_EPOCH: 'the member’s epoch is not the coordinator’s. It gives up its partitions and joins again.',
  STALE_MEMBER_EPOCH: 'the commit comes from an epoch in which the member did not have the partition.',
  UNSTABLE_OFFSET_COMMIT: 'an open transaction has committed an offset for this partition. It is tried again.',
  INVALID_VOTER_KEY: 'this controller is not on the disk that the voter set names.',
  DUPLICATE_VOTER: 'a voter of this id exists. Remove it first, even if its disk is gone.',
  VOTER_NOT_FOUND: 'it is no voter, or the last one.',
  MESSAGE_TOO_LARGE: 'the batch is larger than the broker takes.',
  NOT_ENOUGH_REPLICAS: 'the ISR has fewer members than min.insync.replicas asks for. Nothing was written.',
  NOT_ENOUGH_REPLICAS_AFTER_APPEND:
    'the ISR fell below min.insync.replicas after the records were written. They stay in the log.',
  INVALID_REQUIRED_ACKS: 'acks may be 0, 1 or all.',
  INVALID_TIMESTAMP: 'the timestamp is outside what the topic allows.',
  OUT_OF_ORDER_SEQUENCE_NUMBER:
    'the batch does not follow the last one that the leader has of this producer. Nothing was written.',
  INVALID_PRODUCER_EPOCH: 'a later epoch of the same producer has written here. Nothing was written.',
  INVALID_TXN_STATE: 'the request does not fit the state of its producer’s transaction. Nothing was written.',
  TRANSACTION_COORDINATOR_FENCED: 'a later coordinator of the transaction has written here. Nothing was written.',
  PRODUCER_FENCED: 'the transactional.id has a newer epoch, from another producer or from a time-out.',
  CONCURRENT_TRANSACTIONS: 'the last change of this transactional.id is not finished. It is tried again.',
  TRANSACTION_ABORTABLE: 'the transaction cannot commit any more.',
  INVALID_TRANSACTION_TIMEOUT: 'transaction.timeout.ms is 0 or above transaction.max.timeout.ms.',
  INVALID_PRODUCER_ID_MAPPING: 'the coordinator does not know this producer id for the transactional.id.',
  IllegalStateException: 'a transactional producer sends only within a transaction.',
  TransactionAbortedException: 'the transaction was aborted before the record was sent.',
  INVALID_RECORD: 'the batch is not one that a client may send. Nothing was written.',
  FENCED_LEADER_EPOCH: 'the sender acts in an older leader epoch than this broker knows.',
  UNKNOWN_LEADER_EPOCH: 'the sender knows a newer leader epoch than this broker.',
  STALE_BROKER_EPOCH: 'the broker speaks for an earlier life of itself. It has to register again.',
  BROKER_ID_NOT_REGISTERED: 'the controller has no registration of this broker.',
  INELIGIBLE_REPLICA: 'a replica proposed for the ISR may not be in it: its broker is fenced or is shutting down.',
  INVALID_UPDATE_VERSION: 'the partition epoch is not the one the controller has. The leader waits for its metadata.',
  NEW_LEADER_ELECTED: 'a new leader was chosen at the same time.',
  OPERATION_NOT_ATTEMPTED: 'the change before it failed, so this one was not tried.',
  NOT_CONTROLLER: 'this node is not the active controller.',
  PREFERRED_LEADER_NOT_AVAILABLE: 'the preferred leader is not in the ISR or not alive.',
  ELIGIBLE_LEADERS_NOT_AVAILABLE: 'no replica may lead.',
  ELECTION_NOT_NEEDED: 'the wanted leader leads already.',
  TimeoutException: 'the time for delivery ran out.',
};

/** A sentence that begins in lower case, for after a colon. Nothing for a code without one. */
export function meaningOfError(code: string): string | undefined {
  return meanings[code];
}

/** `NOT_ENOUGH_REPLICAS. The ISR has fewer members …` */
export function errorSentence(code: string): string {
  const meaning = meaningOfError(code);
  return meaning === undefined ? `${code}.` : `${code}: ${meaning}`;
}
