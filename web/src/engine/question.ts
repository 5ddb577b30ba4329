// The questions that the Why panel can ask. crates/explain answers them.

/**
 * A `broker` is an id, a `node` a process's name, and a `key` the board's name for a message or a parked (purgatory)
 * request.
 */
export type Question =
  /** Is the record at this offset committed? */
  | { kind: 'record'; partition: string; offset: number }
  /** May this consumer read the record at this offset? */
  | { kind: 'readable'; consumer: string; partition: string; offset: number }
  /** Which result did a producer get for its n-th record? */
  | { kind: 'acknowledgement'; producer: string; n: number }
  /** Is a producer's n-th record lost, and if not, where is it stored? */
  | { kind: 'loss'; producer: string; n: number }
  /** Why is the high watermark where it is? That of the leader, or with `broker` that of one replica. */
  | { kind: 'high-watermark'; partition: string; broker?: number }
  /** Why does the partition have its current leader, or no leader? */
  | { kind: 'leadership'; partition: string }
  /** Why is this broker in the ISR, or outside it? */
  | { kind: 'membership'; partition: string; broker: number }
  /** Why does this request wait, or why was this message sent? */
  | { kind: 'parked' | 'message'; key: string }
  /** What does this producer or consumer wait for? */
  | { kind: 'producer' | 'consumer'; node: string }
  /** Is this broker's session with the controller alive, or is the broker fenced? */
  | { kind: 'session'; broker: number }
  | { kind: 'last-stable-offset'; partition: string }
  | { kind: 'transaction'; producer: string }
  | { kind: 'lag'; group: string; partition: string }
  | { kind: 'rebalance'; group: string }
  /** What became of this consumer's last offset commit? */
  | { kind: 'commit'; consumer: string }
  /** Is this broker behind in the metadata? */
  | { kind: 'metadata'; broker: number }
  /** How far is this follower behind, and what limits its copying? */
  | { kind: 'backlog'; partition: string; broker: number }
  | { kind: 'reassignment'; partition: string }
  | { kind: 'disk'; broker: number }
  | { kind: 'retention'; partition: string }
  | { kind: 'quorum' }
  | { kind: 'controller'; node: string }
  /** Why was a request refused in the step that led to this position? */
  | { kind: 'refusal'; position: number }
  /** Why was the last request of this process refused? */
  | { kind: 'last-refusal'; node: string };
