// @ts-check
// Plausible wrong tries at each challenge of the course. Each has its presses, the start of the part of the goal that
// it misses, and words of the mistake or the reason. A press is a move's label, a wait, or `run` for *Let it run*.

/** @type {Record<string, [presses: string, goal: string, reason: string][]>} */
export const wrongTries = {
  three_copies: [
    [
      'Send a record to the leader',
      'All three',
      "logs on brokers 1 and 2. Broker 3 isn't in the ISR of orders-0. Broker 3 is down",
    ],
    ['Start broker 3', 'All three', 'No new record has been sent'],
    [
      'Send a record to the leader; Send a copy to broker 1; Start broker 3',
      'No send is',
      'Broker 1 rejected a Produce request from “admin” for orders-0',
    ],
    [
      'Send a record to the leader; Send a copy to broker 3; Start broker 3',
      'No send is',
      '“Send a copy to broker 3” was the mistake',
    ],
  ],
  written_not_readable: [
    ['Send a record', 'The consumer has not', 'ISR contains brokers 1, 2 and 3,'],
    ['Shut down broker 3; wait 3s; Send a record', 'The consumer has not', 'ISR contains brokers 1 and 2,'],
    ['Freeze broker 2; Send a record', 'The consumer has not', 'ISR contains brokers 1 and 3,'],
    ['Freeze broker 3; run; Send a record', 'The consumer has not', 'ISR contains brokers 1 and 2,'],
  ],
  survive_a_crash: [
    ['Force orders to disk', 'The orders topic keeps', 'Broker 1 lost its disk'],
    [
      'Copy orders to broker 2; Copy payments to broker 1',
      'The orders topic keeps',
      'Brokers 1 and 2 lost their disks',
    ],
    ['Copy orders to all three', 'The payments topic keeps', 'Broker 2 lost its disk'],
    [
      'Copy orders to all three; Copy payments to all three; wait 1s; Switch broker 3 off, as a spare',
      'The orders topic keeps',
      'Broker 3 is down',
    ],
  ],
  third_in_line: [
    ['Shut down broker 1', 'Broker 3 is the leader', 'Broker 3 wasn’t next in line'],
    ['Shut down broker 1; run; Start broker 1', 'Broker 3 is the leader', 'Broker 2 is the leader'],
    ['Shut down broker 1; run; Shut down broker 2', 'At least two', 'Broker 1 is down'],
    ['Shut down broker 3; run; Start broker 3', 'Broker 3 is the leader', 'Broker 1 is the leader'],
    [
      'Shut down broker 1; run; Shut down broker 2; run; Shut down broker 3',
      'There is always',
      'orders-0 has no leader',
    ],
  ],
  alive_but_out: [
    ['Cut broker 3 off from broker 1', 'Broker 3 is out', 'stay in sync as long as nothing new is written'],
    ['Freeze broker 3; Send a record', 'No broker is ever', 'Broker 3 was fenced'],
    ['Cut broker 3 off from broker 2; Send a record', 'Broker 3 is out', 'log end offset is 2'],
  ],
  refused: [
    [
      'Shut down broker 2; run; Send a record',
      'The producer gets',
      'brokers 1 and 3, and acks=all requires at least 2',
    ],
    [
      'Set min.insync.replicas=3; run; Send a record',
      'The producer gets',
      'brokers 1, 2 and 3, and acks=all requires at least 3',
    ],
    ['Shut down broker 2; Shut down broker 3', 'The producer gets', 'No new record has been sent'],
    ['Crash broker 1', 'Broker 1 stays', '“Crash broker 1”'],
  ],
  sent_into_the_dark: [
    ['Send a record; wait 1s; Crash broker 1', 'No broker ever', 'in the log on broker 1'],
    ['Crash broker 1; wait 2s; Send a record', 'No broker ever', 'logs on brokers 2 and 3'],
    ['Send a record; wait 100ms; Crash broker 2', 'No broker ever', 'logs on brokers 1 and 3'],
    ['Crash broker 1; Crash broker 2', 'At most one', '“Crash broker 2”'],
  ],
  lose_with_acks_1: [
    ['Send a record; wait 1s; Crash broker 1', 'Another leader', '“Crash broker 1” came too late'],
    ['Send a record; wait 100ms; Crash broker 2', 'Both followers', '“Crash broker 2” was the mistake'],
    ['Isolate broker 2; Send a record', 'Another leader', 'logs on brokers 1 and 3'],
    ['Crash broker 1; Send a record', 'Another leader', 'Broker 2 appended the record'],
  ],
  nothing_failed: [
    ['Send a record; wait 3s; Elect the preferred leader', 'Another leader', 'logs on brokers 1, 2 and 3'],
    ['Send a record; wait 1s; Crash broker 2', 'Every broker', '“Crash broker 2”'],
    ['Shut down broker 2', 'Every broker', '“Shut down broker 2”'],
    ['Elect the preferred leader; run; Send a record', 'Another leader', 'logs on brokers 1, 2 and 3'],
  ],
  all_can_mean_one: [
    ['Send a record; wait 1s; Cut the power to broker 1', 'No broker has', 'logs on brokers 2 and 3'],
    ['Shut down broker 2; run; Send a record; wait 1s; Cut the power to broker 1', 'No broker has', 'log on broker 3'],
    [
      'Shut down broker 2; Shut down broker 3; run; Send a record',
      'No broker has',
      'log on broker 1. It is still only in memory',
    ],
    [
      'Shut down broker 2; Shut down broker 3; run; Send a record; wait 1s; Shut down broker 1',
      'No broker has',
      'Every copy has been flushed',
    ],
  ],
  read_then_gone: [
    [
      'Start broker 3; run; Crash broker 1; Crash broker 2; run; Force an unclean election',
      'A record that',
      'logs on brokers 1, 2 and 3',
    ],
    [
      'Crash broker 1; Crash broker 2; Start broker 3',
      'Broker 3 is the leader',
      'could only become leader through an unclean election',
    ],
    [
      'Crash broker 1; Start broker 3; run; Force an unclean election',
      'Broker 3 is the leader',
      'Broker 2 is the current leader',
    ],
    [
      'Crash broker 1; Crash broker 2; Isolate broker 3; Start broker 3; run; Force an unclean election',
      'Broker 3 is the leader',
      '“Isolate broker 3”',
    ],
  ],
  the_safe_settings: [
    ['Crash all three processes', 'An acknowledged', 'logs on brokers 1, 2 and 3'],
    ['Cut the power to broker 1; Cut the power to broker 2', 'An acknowledged', 'log on broker 3'],
    [
      'Shut down broker 1; run; Cut the power to broker 1; Cut the power to broker 2; Cut the power to broker 3',
      'An acknowledged',
      'log on broker 1',
    ],
    ['Destroy the disk on broker 1', 'Every broker keeps', '“Destroy the disk on broker 1”'],
  ],
  one_power_cut: [
    ['Cut the power to broker 1', 'An acknowledged', 'logs on brokers 2 and 3'],
    ['Crash broker 2; Crash broker 3; run; Cut the power to broker 1', 'An acknowledged', 'enough to reach the goal'],
    [
      'Crash broker 3; run; Shut down broker 2; run; Cut the power to broker 1; run; Start all three',
      'An acknowledged',
      'it stays eligible for election',
    ],
    ['Destroy the disk on broker 1', 'Every broker keeps', '“Destroy the disk on broker 1”'],
  ],
  twice_in_the_log: [
    ["Lose the producer's next request; Send a record", 'The log has', 'appears exactly once'],
    ['Lose the next response to the consumer; Send a record', 'The log has', 'appears exactly once'],
    ['Send a record; wait 1s; Lose the next response to the producer', 'The log has', 'appears exactly once'],
    ['Crash broker 1; Send a record', 'The log has', 'appears exactly once'],
  ],
  failed_but_stored: [
    ['Shut down broker 2; Shut down broker 3; run; Send a record', 'The consumer reads', 'never appended by a leader'],
    ['Shut down broker 3; run; Send a record', 'The producer reports', 'ISR contains brokers 1 and 2,'],
    ['Freeze broker 3; run; Send a record', 'The producer reports', 'every in-sync replica had the record'],
    [
      'Freeze broker 3; Shut down broker 2; run; Send a record',
      'The consumer reads',
      'is rejecting acks=all writes with NOT_ENOUGH_REPLICAS',
    ],
  ],
  stored_once_read_twice: [
    ['Send a record; wait 10s; Crash the consumer; Start the consumer', 'The application', 'committed offset (2)'],
    [
      'Send a record; wait 1s; Shut down the consumer; run; Start the consumer',
      'The application',
      'committed offset (2)',
    ],
    ['Send a record; wait 1s; Crash broker 1', 'The application', 'committed offset (2)'],
    ['Send a record; wait 1s; Crash the consumer', 'The application', 'The group has no members'],
  ],
  held_by_a_stranger: [
    ['Commit the transaction', 'producer-2 gets', '“Commit the transaction”'],
    [
      'Send a plain record; wait 1s; Begin a transaction; Send a record in the transaction',
      'The consumer has not',
      'The last stable offset has reached the high watermark of 2',
    ],
    [
      'Begin a transaction; Send a plain record',
      'The consumer has not',
      'The last stable offset has reached the high watermark of 2',
    ],
    [
      'Begin a transaction; Send a record in the transaction; wait 1s; Send a plain record; Commit the transaction',
      'The consumer has not',
      '“Commit the transaction”',
    ],
  ],
  restart_them_all: [
    ['Shut down broker 1', 'Writes never stop', 'contains only broker 2,'],
    ['Lift the throttle on broker 3; run; Crash broker 1, to save time', 'Writes never stop', '“Crash broker 1, to'],
    [
      'Lift the throttle on broker 3; run; Shut down broker 1; Shut down broker 2',
      'Writes never stop',
      'contains only broker 3,',
    ],
    [
      'Lift the throttle on broker 3; run; Shut down broker 1; run; Start broker 1',
      'Broker 2 has',
      'not made the move “Shut down broker 2”',
    ],
    ['Shut down broker 3; run; Start broker 3', 'Broker 1 has', 'not made the move “Shut down broker 1”'],
  ],
  ready_or_not: [
    ['Shut down broker 2', 'At least two', 'Broker 3 still has 3 MB of orders-0 to copy'],
    ['wait 10s; Crash broker 2; Start broker 2', 'All three', "Broker 2 didn't shut down cleanly"],
    ['wait 10s; Shut down broker 2', 'Broker 2 has', 'not made the move “Start broker 2”'],
  ],
  move_the_leader: [
    ['Reassign to 3, 1, 2', 'Broker 3 is the leader', 'move it back by triggering a preferred leader election'],
    ['Reassign to 2, 3, 1; wait 1s; Elect the preferred leader', 'Broker 3 is the leader', 'Broker 2 comes first'],
    [
      'Reassign to 3, 1, 2; wait 1s; Force an unclean election',
      'Broker 3 is the leader',
      'move it back by triggering a preferred leader election',
    ],
    ['Shut down broker 1', 'Every broker', '“Shut down broker 1”'],
  ],
  writes_again: [
    ['Send a record', 'A new record is acknowledged', 'only broker 1, and min.insync.replicas requires 2'],
    ['Set min.insync.replicas=1; wait 1s; Send a record', 'Writes always', 'acks=all requires at least 1'],
    ['Elect the preferred leader; Send a record', 'A new record is acknowledged', 'NOT_ENOUGH_REPLICAS'],
    ['Reassign to 1, 4', 'A new record is acknowledged', 'No new record has been sent'],
  ],
  finish_the_move: [
    ['Throttle at 800 KB/s; wait 10s; Verify the reassignment', 'Only broker 2', "It isn't catching up"],
    ['Verify the reassignment; Throttle at 2 MB/s', 'No throttle', 'still throttled'],
    ['Throttle at 50 MB/s; wait 1s', 'The throttle never', '“Throttle at 50 MB/s”'],
    ['Throttle at 2 MB/s', 'No throttle', '--verify clears the throttle'],
  ],
  room_on_the_disk: [
    ['Set retention.bytes to 3 MB', 'No disk', 'retention only deletes whole segments'],
    ['Set retention.bytes to 10 MB; Set segment.bytes to 1 MB', 'No disk', 'within retention.bytes (10 MB)'],
    ['Set retention.bytes to 1 MB; Set segment.bytes to 1 MB', 'The log has', 'exceeded retention.bytes'],
    ['Set retention.ms to 1 second; Set segment.bytes to 1 MB', 'The log has', 'older than retention.ms'],
  ],
  any_one_zone: [
    ['Use brokers 2, 4, 5', 'A write succeeds without zone a', 'brokers 4 and 5, and min.insync.replicas requires 3'],
    ['Use brokers 1, 2, 5; Set min.insync.replicas=2', 'A write succeeds without zone a', 'contains only broker 5,'],
    ['Use brokers 2, 3, 4; Set min.insync.replicas=2', 'A write succeeds without zone b', 'contains only broker 2,'],
    ['Use brokers 1, 3; Set min.insync.replicas=2', 'There are always', '“Use brokers 1, 3”'],
  ],
  two_sites: [
    ['Set min.insync.replicas=3', 'A write succeeds', 'brokers 1 and 2, and min.insync.replicas requires 3'],
    [
      'Keep two replicas at each site',
      'Nothing is acknowledged',
      'ISR contains brokers 1 and 2, and acks=all requires at least 2',
    ],
    [
      'Keep two replicas at each site; Set min.insync.replicas=4',
      'A write succeeds',
      'brokers 1, 2 and 4, and min.insync.replicas requires 4',
    ],
    ['Keep one replica at each site', 'There are always', '“Keep one replica at each site”'],
  ],
  nobody_takes_over: [
    ['Crash controller 1; Crash broker 1', 'No other broker', 'can reach 2 of 3 voters'],
    ['Crash controller 1; Crash controller 2', 'Broker 1 is down', 'not made the move “Crash broker 1”'],
    ['Crash broker 2; Crash broker 1', 'Both followers', '“Crash broker 2”'],
    ['Crash broker 1', 'No other broker', 'can reach 3 of 3 voters'],
  ],
  two_leaders: [
    [
      'Send a record; wait 1s; Cut broker 1 off from the controller',
      'Broker 1 acknowledges',
      'logs on brokers 1, 2 and 3',
    ],
    ['Cut broker 1 off from broker 2; Send a record', 'Brokers 1 and 2', "Broker 1 isn't fenced"],
    ['Crash broker 1; Send a record', 'Brokers 1 and 2', 'Broker 1 is down'],
    ['Cut broker 1 off from the controller', 'Broker 1 acknowledges', 'No new record has been sent'],
  ],
  before_leader_epochs: [
    [
      'wait 2s; Crash broker 1; Crash broker 2',
      'An acknowledged',
      'brokers 1, 2 and 3. Broker 3 is the current leader',
    ],
    ['Crash broker 1', 'An acknowledged', 'brokers 1, 2 and 3. Broker 2 is the current leader'],
    ['Crash broker 2; Crash broker 3', 'An acknowledged', 'brokers 1, 2 and 3. Broker 1 comes first'],
    ['Crash broker 1; Crash broker 2; Crash broker 3', 'An acknowledged', 'brokers 1, 2 and 3. orders-0 has no leader'],
  ],
  who_may_lead: [
    [
      'Start broker 1',
      'A leader has',
      'Broker 1 is the last known leader, but it can only be elected if the ISR and the ELR are both empty',
    ],
    ['Start broker 3', 'A leader has', 'the ELR contains brokers 1 and 2'],
    ['Set min.insync.replicas=1; wait 1s; Start broker 2', 'A leader has', 'The ISR and the ELR are both empty,'],
    ['Start broker 2', 'It accepts', 'only broker 2, and min.insync.replicas requires 2'],
    ['Start broker 1; Start broker 2', 'Only one', '“Start broker 1” was a mistake'],
  ],
};

/**
 * Tries whose final state does not show what went wrong, each with the move that was the mistake and words about it.
 * @type {[level: string, presses: string, move: string, words: string][]}
 */
export const mistakes = [
  ['three_copies', 'Send a copy to broker 3', 'Send a copy to broker 3', 'Copies are never pushed'],
  ['written_not_readable', 'Shut down broker 3; wait 3s; Send a record', 'Shut down broker 3', 'leaves the ISR'],
  ['written_not_readable', 'Send a record', 'Send a record', 'Another move has to come first'],
  ['alive_but_out', 'Cut broker 3 off from broker 2', 'Cut broker 3 off from broker 2', 'never talk to each other'],
  ['refused', 'Crash broker 1', 'Crash broker 1', 'broke the rule “Broker 1 stays up”'],
  ['all_can_mean_one', 'Send a record; wait 1s; Cut the power to broker 1', 'Send a record', 'too early'],
  [
    'all_can_mean_one',
    'Send a record; run; Shut down broker 2; Shut down broker 3; run; Cut the power to broker 1',
    'Send a record',
    'Take them out of the ISR first',
  ],
  ['one_power_cut', 'Cut the power to broker 1', 'Cut the power to broker 1', 'Another move has to come first'],
  [
    'twice_in_the_log',
    "Lose the producer's next request; Send a record",
    "Lose the producer's next request",
    'never reaches',
  ],
  [
    'held_by_a_stranger',
    'Begin a transaction; Send a plain record',
    'Send a plain record',
    'An empty transaction blocks nothing',
  ],
  ['two_leaders', 'Send a record; wait 1s; Cut broker 1 off from the controller', 'Send a record', 'too early'],
  ['two_leaders', 'Cut broker 1 off from broker 2; Send a record', 'Cut broker 1 off from broker 2', 'stops hearing'],
  [
    'who_may_lead',
    'Set min.insync.replicas=1; wait 1s; Start broker 2',
    'Set min.insync.replicas=1',
    'empties the list',
  ],
];
