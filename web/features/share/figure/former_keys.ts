// Finds today's mark for a key in a stored draft. A key names the mark's act, and then one sentence of its headline, by
// the message's id without its prefix. A caption may now have that sentence elsewhere, or another in its place.

import type { Sentence } from '../../../types/explain';

export interface NamedMark {
  key: string;
  headline: readonly Sentence[];
  text: readonly Sentence[];
}

const NO_LEADER = ['crashed-leader', 'no-new-leader', 'dead-leader'];
const LEFT_ISR = ['left-isr', 'left-isrs'];
const ELECTED = ['elected', 'steady-new-leaders', 'elected-but-down'];
const LOST = [
  'lost',
  'more-lost',
  'record-lost',
  'records-lost',
  'being-lost',
  'unacknowledged-lost',
  'committed-lost',
];
/** A leader that was cut off and replaced loses records, and later truncates them. */
const STALE_LEADER = ['stale-unaware', 'stale-stepped-down', 'stale-truncated'];
const BACK = ['back-in-sync', 'back-as-follower', 'back-with-tail', 'back'];

/** The sentences that may have taken the place of one that an earlier release named a mark after. */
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
  'under-replicated': [...LEFT_ISR, 'steady-one-copy'],
  'steady-dropped-from-isr': LEFT_ISR,
  'all-in-sync': ['joined-isr'],
  'joined-isr': ['all-in-sync'],
  'back-in-sync': ['steady-back'],
  'cuts-tail': ['truncated'],
  'cuts-resent-tail': ['truncated'],
  'sets-out': ['looks-for-leader', 'not-written-yet'],
  replicating: ['resent'],
  undecided: ['holders'],
  'steady-acks': ['steady-unprotected'],
  holders: ['held-up'],
  'has-left': ['held-up'],
  safe: ['replicating', 'resent'],
  'steady-back': BACK,
  'power-loss': ['wiped'],
  'lose-disk': ['wiped'],
  lost: [...LOST, 'stale-truncated'],
  'more-lost': [...LOST, 'stale-truncated'],
  'record-lost': LOST,
  'records-lost': LOST,
  'being-lost': STALE_LEADER,
  truncated: ['stale-truncated'],
  'lesson-luck': ['lesson-survived'],
  // During steady sending, 0.4.0 named a loss after any outage that came with it.
  'no-leader': LOST,
};

export const actOf = (key: string) => key.replace(/ \S+$/, '');
const nameOf = (sentence: Sentence) => (typeof sentence === 'string' ? '' : sentence.id.replace(/^\w+-/, ''));

/** Up to 0.12.0, such an outage shared the headline with another fact, and the mark was named after the outage. */
const OUTAGES = [
  ...['offline', 'dead-leader', 'stalled', 'rejected', 'blocked', 'no-controller'].map((name) => `problem-${name}`),
  ...['leaderless', 'leader-paused', 'steady-unprotected'].map((name) => `narration-${name}`),
];
const isOutage = (sentence: Sentence | undefined) => typeof sentence === 'object' && OUTAGES.includes(sentence.id);

/** The marks with the headlines of two facts that they had up to 0.12.0, and with the keys that followed from those. */
function withTwoFacts(marks: readonly NamedMark[]): NamedMark[] {
  const counts = new Map<string, number>();
  return marks.map((mark) => {
    const { key, headline, text } = mark;
    const fact = headline.at(-1);
    if (fact === undefined) return mark;
    const event = text.find((sentence) => [...ELECTED, ...LEFT_ISR, ...BACK].includes(nameOf(sentence)));
    const outage = isOutage(fact) ? undefined : text.find(isOutage);
    // Too few in-sync replicas only accompanied the event that had led to them.
    const namesake = outage ?? (nameOf(fact) === 'under-min-isr' ? event : undefined);
    const name = namesake ? `${actOf(key)} ${nameOf(namesake)}` : key.replace(/-\d+$/, '');
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    const second = outage ?? event;
    return { key: count > 1 ? `${name}-${count}` : name, headline: second ? [...headline, second] : headline, text };
  });
}

/** The first of these marks that says what a mark with this key said. */
function sayingTheSame(oldKey: string, marks: readonly NamedMark[], part: 'headline' | 'text') {
  const name = oldKey.slice(actOf(oldKey).length + 1).replace(/-\d+$/, '');
  const names = [name, ...(SUCCESSORS[name] ?? [])];
  return marks.find((mark) => mark[part].some((sentence) => names.includes(nameOf(sentence))));
}

/**
 * Today's key for each old one that has a place among these marks. No two get the same. The keys that a writer has
 * `typed` a caption for take any mark of their act that is left.
 */
export function successors(oldKeys: readonly string[], typed: readonly string[], current: readonly NamedMark[]) {
  const marks = withTwoFacts(current);
  const found = new Map<string, string>();
  const has = (key: string) => marks.some((mark) => mark.key === key);
  const assign = (keys: readonly string[], pick: (old: string, free: NamedMark[]) => NamedMark | undefined) => {
    for (const old of keys.filter((key) => !found.has(key))) {
      const taken = new Set(found.values());
      const free = marks.filter(({ key }) => actOf(key) === actOf(old) && !taken.has(key));
      const mark = pick(old, free);
      if (mark) found.set(old, mark.key);
    }
  };
  // "Some time later" was the last mark of its act.
  assign(oldKeys, (old, free) => (old.endsWith(' later') ? free.at(-1) : undefined));
  // If a numbered series has become shorter, its keys may name other moments now.
  const keepsItsMoment = (old: string) => has(`${old}-2`) || !oldKeys.includes(`${old}-2`);
  assign(oldKeys.filter(keepsItsMoment), (old, free) => free.find(({ key }) => key === old));
  assign(oldKeys, (old, free) => sayingTheSame(old, free, 'headline'));
  assign(oldKeys, (old, free) => sayingTheSame(old, free, 'text'));
  // These take marks from the end, so starting with the last key keeps their order.
  const indexOf = (key?: string) => marks.findIndex((mark) => mark.key === key);
  assign(oldKeys.filter((key) => typed.includes(key)).toReversed(), (old, free) => {
    const next = indexOf(found.get(oldKeys[oldKeys.indexOf(old) + 1] ?? ''));
    return free.findLast(({ key }) => indexOf(key) < next) ?? free.at(-1);
  });
  return new Map([...found].map(([old, key]) => [old, current[indexOf(key)]?.key ?? key]));
}

/** Adds a mark for a caption whose act has none left, halfway through the act's last stretch. */
export function withMarkFor<Mark extends { key: string; id: string; position: number; time: number }>(
  key: string,
  marks: readonly Mark[],
  run: { endOfAct(position: number): number; timeAt(position: number): number },
): readonly Mark[] {
  const ofAct = marks.filter((mark) => actOf(mark.key) === actOf(key));
  const before = ofAct.at(-2) ?? ofAct[0];
  if (!before) return marks;
  const index = marks.indexOf(before) + 1;
  const end = Math.min(marks[index]?.position ?? Number.POSITIVE_INFINITY, run.endOfAct(before.position));
  const position = Math.floor((before.position + end) / 2);
  if (position <= before.position) return marks;
  const time = Math.max(before.time, run.timeAt(position));
  return marks.toSpliced(index, 0, { ...before, key, id: `${before.id}-at-${position}`, position, time });
}
