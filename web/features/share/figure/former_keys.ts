// Finds today's mark for a key in a stored draft. A key names the mark's act, and then one sentence of its headline, by
// the message's id without its prefix. A caption may now have that sentence elsewhere, or another in its place.

import type { Sentence } from '../../../types/explain';

export interface NamedMark {
  key: string;
  /** The proposed headline, and then its text. */
  sentences: readonly Sentence[];
}

const NO_LEADER = ['crashed-leader', 'no-new-leader', 'dead-leader'];
const LEFT_ISR = ['left-isr', 'left-isrs'];
const ELECTED = ['elected', 'steady-new-leaders', 'elected-but-down'];
const LOST = ['lost', 'more-lost', 'record-lost', 'records-lost'];
const BACK = ['back-in-sync', 'back-as-follower', 'back-with-tail', 'back'];

/** The sentences that may have taken the place of one that releases up to 0.7.0 named a mark after. */
const SUCCESSORS: Record<string, string[]> = {
  'crashed-leader': NO_LEADER,
  'crashed-several': NO_LEADER,
  'leader-down': NO_LEADER,
  'steady-unnoticed': [...NO_LEADER, 'unnoticed'],
  leaderless: ['offline'],
  offline: ['leaderless'],
  elected: ELECTED,
  'steady-leads': ELECTED,
  'steady-still-waiting': ELECTED,
  'left-isr': LEFT_ISR,
  'under-replicated': LEFT_ISR,
  'steady-dropped-from-isr': LEFT_ISR,
  'all-in-sync': ['joined-isr'],
  'joined-isr': ['all-in-sync'],
  'steady-back': BACK,
  'back-in-sync': ['steady-back'],
  'cuts-tail': ['truncated'],
  'cuts-resent-tail': ['truncated'],
  holders: ['held-up'],
  'has-left': ['held-up'],
  safe: ['replicating', 'resent'],
  'power-loss': ['wiped'],
  'lose-disk': ['wiped'],
  lost: LOST,
  'more-lost': LOST,
  'record-lost': LOST,
  'records-lost': LOST,
  // During steady sending, 0.4.0 named a loss after any outage that came with it.
  'no-leader': LOST,
};

const actOf = (key: string) => key.replace(/ \S+$/, '');
const nameOf = (sentence: Sentence) => (typeof sentence === 'string' ? '' : sentence.id.replace(/^\w+-/, ''));

/** The key of the first of these marks that says the same. Unless it `isStrict`, the act's last mark will do. */
export function successorOf(oldKey: string, marks: readonly NamedMark[], isStrict: boolean): string | undefined {
  const name = oldKey.slice(actOf(oldKey).length + 1).replace(/-\d+$/, '');
  const names = [name, ...(SUCCESSORS[name] ?? [])];
  const ofAct = marks.filter(({ key }) => actOf(key) === actOf(oldKey));
  const found = ofAct.find(({ sentences }) => sentences.some((sentence) => names.includes(nameOf(sentence))));
  return (isStrict ? found : (found ?? ofAct.at(-1)))?.key;
}
