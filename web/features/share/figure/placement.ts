// Finds the marks for a stored draft, whose run may since have other times, other marks and other sentences.
//
// A key is `STORY ACT NAME`: the story's hash, the act's time and line, and the mark's event. A set-up and the
// story's own captions have no act. Stored keys are never rewritten. Instead, the mark that an edit is
// placed at takes the edit's key.

import type { FigureMark } from '../../../types/explain';
import type { Place } from '../../../types/view';
import type { FigureEdits } from './edits';
import { eventsOf } from './former_names';

type NamedMark = Omit<FigureMark, 'headline' | 'text'>;

export interface RunOfMarks {
  /** The next act after a position. Its own position is the one after its first step. */
  nextAct(position: number): Place | undefined;
  timeAt(position: number): number;
  end: number;
}

export const actOf = (key: string) => key.replace(/ \S+$/, '');
const nameOf = (key: string) => key.slice(actOf(key).length + 1);
const timeOf = (act: string) => Number(act.split(' ')[1]);
const withoutTime = (act: string) => act.replace(/ \d+ /, ' ');

/**
 * For the acts of an earlier release's keys, the acts of the run: those with the same line, in the same order. Time
 * decides only where one side has that line more often.
 */
export function matchActs(oldKeys: readonly string[], marks: readonly NamedMark[]): Map<string, string> {
  const actsOf = (keys: readonly string[]) => [...new Set(keys.map(actOf))].sort((a, b) => timeOf(a) - timeOf(b) || 0);
  const stored = actsOf(oldKeys);
  const current = actsOf(marks.map(({ key }) => key));
  const matches = new Map<string, string>();
  for (const line of new Set(stored.map(withoutTime))) {
    const hasLine = (act: string) => withoutTime(act) === line;
    const sides = [stored.filter(hasLine), current.filter(hasLine)];
    const [fewer = [], more = []] = sides.toSorted((a, b) => a.length - b.length);
    let from = 0;
    fewer.forEach((act, index) => {
      const distance = (other: string) => Math.abs(timeOf(other) - timeOf(act));
      const possible = more.slice(from, more.length - fewer.length + index + 1);
      const nearest = possible.reduce((best, other) => (distance(other) < distance(best) ? other : best));
      from = more.indexOf(nearest) + 1;
      matches.set(...((fewer === sides[0] ? [act, nearest] : [nearest, act]) as [string, string]));
    });
  }
  return matches;
}

/**
 * The marks with the keys of the edits that belong to them. An edit goes to the first mark of its act that tells
 * its event. A typed caption without one goes to the act itself, or else behind the act's previous typed caption, and
 * gets a new mark if that place is taken.
 */
export function placeEdits<Mark extends NamedMark>(found: readonly Mark[], edits: FigureEdits, run: RunOfMarks) {
  const oldActs = matchActs(edits.oldKeys, found);
  const actFor = (key: string) => (edits.oldKeys.includes(key) ? oldActs.get(actOf(key)) : actOf(key));
  // An old key may have meant another moment than the mark that has the same key now.
  const isOutdated = (key: string) => edits.oldKeys.includes(key) && timeOf(key) >= 0;
  const marks = found.map((mark) => ({ ...mark, key: isOutdated(mark.key) ? `${mark.key}+` : mark.key }));
  const keys = new Map<Mark, string>();
  const isPlaced = (key: string) => [...keys.values()].includes(key);
  const marksFor = (key: string) => marks.filter((mark) => actOf(mark.key) === actFor(key));

  const typed = edits.keys.filter((key) => edits.isTyped(key));
  const previousOf = (key: string) => {
    const earlier = typed.slice(0, Math.max(0, typed.indexOf(key)));
    return marksFor(key).findLast((mark) => earlier.includes(keys.get(mark) ?? ''));
  };
  const hasKey = (key: string) => marks.filter((mark) => mark.key === key);
  const tellsEvent = (isOwn: boolean) => (key: string) => {
    // `NAME-2` is the second mark of an event. It follows the caption of the first, if that is typed too.
    const first = key.replace(/-\d+$/, '');
    const events = eventsOf(nameOf(edits.isTyped(key) ? first : key));
    // A mark that only mentions the event is not the one that the writer has left out.
    const toldBy = (mark: Mark) => (isOwn || !edits.isTyped(key) ? mark.events.slice(0, 1) : mark.events);
    return events.flatMap((event) => marksFor(key).filter((mark) => toldBy(mark).includes(event)));
  };
  for (const fitting of [hasKey, tellsEvent(true), tellsEvent(false)]) {
    for (const key of [...new Set([...typed, ...edits.keys])].filter((key) => !isPlaced(key))) {
      const free = fitting(key).filter((mark) => !keys.has(mark));
      // Where an event occurs twice, the captions keep the order in which they were typed.
      const mark = free.find(({ position }) => position > (previousOf(key)?.position ?? -1)) ?? free[0];
      if (mark) keys.set(mark, key);
    }
  }

  for (const key of typed.filter((key) => !isPlaced(key) && timeOf(key) >= 0)) {
    const ofAct = marksFor(key);
    const [act] = ofAct;
    const nextAct = act && run.nextAct(act.position);
    // On this branch, another act comes before the moment that the caption was typed for.
    if (!act || (nextAct && nextAct.time < (edits.of(key).time ?? 0))) continue;
    const previous = previousOf(key);
    const wanted = previous ? ofAct[ofAct.indexOf(previous) + 1] : act;
    if (wanted && !keys.has(wanted)) {
      keys.set(wanted, key);
      continue;
    }
    const before = previous ?? act;
    const index = marks.indexOf(before) + 1;
    let limit = Math.min(marks[index]?.position ?? run.end + 1, nextAct?.position ?? run.end + 1);
    const upToHere = ofAct.slice(0, ofAct.indexOf(before) + 1);
    if ((ofAct[0] as Mark).position + upToHere.length >= limit) {
      edits.join(key, keys.get(before) ?? before.key);
      continue;
    }
    const added = {
      ...before,
      id: `${before.id.replace(/-at-\d+$/, '')}-at-${keys.size}`,
      position: before.position + 1,
    };
    marks.splice(index, 0, added);
    // If the next step is taken, the earlier marks move back.
    for (const mark of [added, ...upToHere.toReversed()]) {
      limit = Math.min(mark.position, limit - 1);
      if (mark === added || limit < mark.position) Object.assign(mark, { position: limit, time: run.timeAt(limit) });
    }
    // The caption that had the act itself moves on by one step.
    keys.set(added, previous ? key : (keys.get(act) as string));
    if (!previous) keys.set(act, key);
  }
  return marks.map((mark) => ({ ...mark, key: keys.get(mark) ?? mark.key, act: actOf(mark.key) }));
}
