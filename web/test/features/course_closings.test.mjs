// @ts-check
// What a challenge's closing text claims, checked by a run from the challenge's own start.

import assert from 'node:assert/strict';
import { test } from 'vitest';
import { course } from '../../../tools/build/course.mjs';
import { startEngine } from '../engine/shipped.mjs';

const SEND = 'produce orders value=new';
const BOTH_STOP = 'stop b2; stop b3; run 5s';
const ISOLATED_WRITE = `isolate b1; ${SEND}`;
const HELD_BACK = `transaction begin producer-2; produce orders value=held from=producer-2; run 1s; ${SEND}; run 22s
  expect consumer received=1; expect orders-0 last-stable-offset=1 hw=3`;
const FOUR_COPIES = 'reassign orders-0 replicas=1,2,3,4; config topic orders min.insync.replicas=3; run 3s';
const FASTER = 'reassign orders-0 replicas=2 throttle=2MB/s';

/**
 * Words of the closing text, the story lines that prove them, and perhaps a change to the set-up.
 * @type {Record<string, [words: string, lines: string, change?: [string, string]][]>}
 */
const claims = {
  three_copies: [
    [
      'Only the leader accepts',
      'request produce b1 orders-0 key=k; run 1s; expect answer error=NOT_LEADER_OR_FOLLOWER',
    ],
    ['fetches everything it missed', `${SEND}; run 1s; start b3; run 5s; expect b3.orders-0 log=old,new`],
  ],
  written_not_readable: [
    ['even if most of them', `pause b3; ${SEND}; run 5s; expect b2.orders-0 leo=2; expect orders-0 hw=1`],
    ['removed from the ISR', `pause b3; ${SEND}; run until orders-0 hw=2; expect orders-0 isr=1,2`],
  ],
  survive_a_crash: [
    [
      'survive the loss of two brokers',
      `reassign orders-0 replicas=1,2,3; run 3s; expect payments-0 replicas=2; lose-disk b1 b2; run 13s
      expect orders-0 leader=3 log=old`,
    ],
  ],
  third_in_line: [
    ['first in-sync replica in the list', 'stop b1; run 5s; expect orders-0 leader=3', ['=1,2,3', '=1,3,2']],
    ["doesn't regain leadership", 'stop b1; run 5s; start b1; run 20s; expect orders-0 leader=2 isr=1,2,3'],
  ],
  alive_but_out: [
    ['30 seconds', `cut b3-b1; ${SEND}; run until orders-0 isr=1,2; expect time at=29s..46s`],
    ['The number of missing records', `cut b3-b1; ${SEND} count=500; run 29s; expect orders-0 isr=1,2,3`],
  ],
  refused: [
    ['before it writes anything', `${BOTH_STOP}; ${SEND}; run 1s; expect producer failed=1; expect orders-0 leo=1`],
    [
      'blocks all writes with acks=all. Writes with acks=0 or acks=1 are still accepted',
      `config topic orders min.insync.replicas=3; stop b3; run 5s; ${SEND}; run 1s
      expect producer error=NOT_ENOUGH_REPLICAS; ${SEND} acks=1; ${SEND} acks=0; run 1s; expect orders-0 leo=3`,
    ],
  ],
  sent_into_the_dark: [
    [
      'never resends it',
      `${SEND}; run 100ms; crash b1; run 130s; expect producer acknowledged=2 failed=0; expect orders-0 log=old`,
    ],
  ],
  lose_with_acks_1: [
    ['keeps acknowledging', `${ISOLATED_WRITE}; run 15s; expect producer acknowledged=2; expect orders-0 log=old`],
    [
      'would have retried',
      `${SEND}; run 100ms; crash b1; run 15s; expect producer acknowledged=2; expect orders-0 leader=2 log=old,new`,
      ['acks=1', 'acks=all'],
    ],
    [
      'reported a failure if it never reached the new leader',
      `${ISOLATED_WRITE}; run 125s; expect producer acknowledged=1 failed=1 lost=0; expect orders-0 leader=2 log=old`,
      ['acks=1', 'acks=all'],
    ],
  ],
  nothing_failed: [
    ['even a planned one', `${SEND}; run 100ms; elect preferred orders-0; run 5s; expect producer lost=1`],
  ],
  all_can_mean_one: [
    ['no safer than acks=1', `${BOTH_STOP}; ${SEND}; run 1s; power-loss b1; run 1s; expect producer lost=1`],
    [
      'would have rejected the record',
      `${BOTH_STOP}; ${SEND}; run 5s; expect producer acknowledged=1; expect orders-0 leo=1`,
      ['replicas=1\n', 'replicas=2\n'],
    ],
  ],
  read_then_gone: [
    [
      'at the cost of committed records',
      'crash b1; crash b2; start b3; run 15s; elect unclean orders-0; run 2s; expect orders-0 leader=3 log=old',
    ],
    [
      'By default, Kafka waits',
      `crash b1; crash b2; start b3; run 330s; expect orders-0 leader=none; start b1 b2; run 15s
      expect orders-0 log=old,new`,
    ],
  ],
  the_safe_settings: [
    ['memory intact', 'crash b1 b2 b3; run 15s; start b1 b2 b3; run 60s; expect orders-0 log=first,old'],
    ['not failing together', 'power-loss b1 b2 b3; run 1s; expect producer lost=1'],
    ['forces each record to disk', 'power-loss b1 b2 b3; run 1s; expect producer lost=0', ['=1000000', '=1']],
  ],
  one_power_cut: [
    [
      'they truncated their logs',
      `crash b2 b3; run 20s; power-loss b1; expect b2.orders-0 contains=old; expect b3.orders-0 contains=old
      start b1 b2 b3; run 20s; expect orders-0 leader=1; expect b2.orders-0 log=first; expect b3.orders-0 log=first`,
    ],
    [
      'it would have been elected instead',
      `crash b3; run 20s; stop b2; run 20s; power-loss b1; start b1 b2 b3; run 20s
      expect orders-0 leader=2 log=first,old`,
    ],
  ],
  twice_in_the_log: [
    [
      'the leader recognises the retry',
      `lose b1>producer; ${SEND}; run 3s; expect orders-0 log=old,new; expect producer acknowledged=2`,
      [' enable.idempotence=false', ''],
    ],
  ],
  failed_but_stored: [
    [
      'may store it twice',
      `pause b3; ${SEND}; run 15s; expect producer failed=1; ${SEND}; run 5s; expect orders-0 log=old,new,new`,
    ],
  ],
  stored_once_read_twice: [
    [
      'is redelivered after a crash',
      `${SEND}; run 1s; crash consumer; start consumer; run 20s
      expect consumer duplicated=1; expect orders-0 log=old,new`,
    ],
  ],
  held_by_a_stranger: [
    ['until that transaction ends', `${HELD_BACK}; transaction commit producer-2; run 2s; expect consumer received=3`],
    ['or times out', `${HELD_BACK}; run 60s; expect consumer received=2`],
  ],
  restart_them_all: [
    [
      'UnderReplicatedPartitions is 0',
      `expect b3 state=running; expect b1 UnderReplicatedPartitions=1; release-replica b3; run 2s
      expect b1 UnderReplicatedPartitions=0; stop b1; run 5s; expect orders-0 isr=2,3`,
    ],
  ],
  ready_or_not: [
    ['not just until its port is open', 'expect b3 state=running; expect orders-0 isr=1,2'],
    ["doesn't need log recovery", 'run 10s; stop b2; run 5s; start b2; run 10s; expect orders-0 isr-size=3'],
    ["doesn't need log recovery", 'run 10s; crash b2; run 5s; start b2; run 10s; expect b2 disk=recovering'],
  ],
  move_the_leader: [
    [
      'or change the leader. A preferred election then hands leadership',
      `reassign orders-0 replicas=3,1,2; run 1s; expect orders-0 leader=1 reassigning=false isr=1,2,3
      elect preferred orders-0; run 1s; expect orders-0 leader=3`,
    ],
    [
      'if it is in sync',
      'reassign orders-0 replicas=3,1,2; stop b3; run 5s; elect preferred orders-0; run 1s; expect orders-0 leader=1',
    ],
  ],
  writes_again: [
    [
      'Only a reassignment',
      'run 330s; expect orders-0 isr=1; reassign orders-0 replicas=1,4; run until orders-0 isr=1,4',
    ],
    [
      'leaves each record on a single broker',
      `config topic orders min.insync.replicas=1; run 1s; ${SEND}; run 1s; expect producer acknowledged=2
      expect orders-0 isr=1`,
    ],
  ],
  finish_the_move: [
    [
      'New writes count towards the throttle',
      'reassign orders-0 replicas=2 throttle=800KB/s; run 60s; expect orders-0 adding=2',
    ],
    [
      'removes the throttle',
      `${FASTER}; run 60s; expect orders-0 replicas=2; expect b2 follower-throttle=2MB; reassign verify orders-0=2
      run 1s; expect b2 follower-throttle=none`,
    ],
  ],
  room_on_the_disk: [
    [
      'the minimum that a partition keeps',
      `config topic orders retention.bytes=3000000 segment.bytes=1048576; run 100ms
      produce orders value=order-{n} first=2 count=12 size=1MB rate=1; run until b1 disk-used=4.5MB..; run 20s
      expect orders-0 size=3MB..5MB`,
    ],
  ],
  any_one_zone: [
    [
      'one less than the number of replicas',
      `reassign orders-0 replicas=2,4,5; config topic orders min.insync.replicas=2; run 3s; crash b3 b4; ${SEND}
      run 14s; expect producer acknowledged=2`,
    ],
    [
      'across zones automatically',
      'topic fresh replication-factor=3; run 2s; crash b1 b2; run 14s; expect fresh-0 isr-size=2',
    ],
  ],
  two_sites: [
    [
      'stops writes with acks=all when one site is down',
      `${FOUR_COPIES}; stop b3 b4; run 5s; ${SEND}; run 5s; expect orders-0 leo=1`,
    ],
    [
      'you need a third site',
      `reassign orders-0 replicas=1,3,4; run 3s; stop b1 b2; run 5s; ${SEND}; run 1s; expect producer acknowledged=2
      expect orders-0 isr=3,4`,
      ['a,a,b,b', 'a,a,b,c'],
    ],
  ],
  nobody_takes_over: [
    ['neither leaders nor ISRs can change', 'crash c1 c2; crash b1; run 60s; expect b2.orders-0 role=follower epoch=0'],
    ['keep working', `crash c1 c2; run 60s; ${SEND}; run 1s; expect producer acknowledged=2`],
  ],
  two_leaders: [
    [
      "It can't commit anything",
      `cut b1-c1; run 15s; ${SEND}; run 1s; expect b1.orders-0 role=leader epoch=0 leo=2 hw=1
      expect b3.orders-0 epoch=1 leo=1; expect producer acknowledged=2`,
    ],
    [
      'only producers with acks=0 or acks=1',
      `cut b1-c1; run 15s; ${SEND}; run 60s; expect producer lost=0`,
      ['acks=1', 'acks=all'],
    ],
  ],
  before_leader_epochs: [
    ['one fetch behind', 'expect orders-0 hw=2; expect b3.orders-0 hw=1 leo=2'],
    [
      'truncates only the records that differ',
      'crash b1; crash b2; run 25s; expect orders-0 leader=3 log=old,new',
      ['rule truncation-by-epoch off\n', ''],
    ],
  ],
  who_may_lead: [
    ['has every committed record', 'expect orders-0 elr=1,2; start b2; run 5s; expect orders-0 leader=2 log=old,new'],
    ['after an unclean shutdown', 'start b1; run 5s; expect orders-0 elr=2'],
    [
      'when min.insync.replicas is changed',
      'config topic orders min.insync.replicas=1; run 1s; expect orders-0 elr=none',
    ],
  ],
};

const engine = startEngine();

for (const { kind, name, text } of course().flatMap(({ levels }) => levels)) {
  if (kind !== 'challenge' || text === null) continue;
  test(`the closing text of ${name} is true`, () => {
    const closing = text.match(/^closing "(.*)"/m)?.[1] ?? '';
    const [setUp = ''] = text.split(/^begin$/m);
    for (const [words, lines, [old, replacement] = ['', '']] of claims[name] ?? assert.fail('it has no claims')) {
      assert.ok(closing.includes(words) && setUp.includes(old), words);
      const story = `${setUp.replace(old, replacement)}begin\n${lines.replaceAll('; ', '\n')}`;
      try {
        engine.open(story).free();
      } catch (error) {
        assert.fail(`${words}: ${/** @type {Error} */ (error).message}`);
      }
    }
  });
}
