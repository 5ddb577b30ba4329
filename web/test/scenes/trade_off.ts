// What a tape says about the price and the risk of acks, compared with the ledger and with what happens next.

import { bottom, middle, type Rect } from '../../src/scene/geometry';
import { priceOf } from '../../src/scene/parts/price';
import { allShapes, type Shape } from '../../src/scene/shape';
import type { LedgerRow } from '../../types/view';
import type { Picture } from './picture';

const partsOf = (shapes: readonly Shape[], part: string) => allShapes(shapes).filter((shape) => shape.part === part);
const isWithin = (row: Rect, y: number) => y >= row.y && y <= bottom(row);

/** Each replica that has a tape, with its row and the shapes that move in its column. */
function cellsOf({ frame: { board }, shapes }: Picture) {
  const rows = partsOf(shapes, 'row');
  return board.partitions.flatMap((partition) => {
    const column = shapes.find(({ key }) => key === partition.name)?.children;
    return partition.replicas.flatMap((replica) => {
      const row = rows.find(({ key }) => key === replica.broker)?.rect;
      return row && column ? { partition, replica, row, column, name: `${partition.name} on b${replica.broker}` } : [];
    });
  });
}

/** In a paused picture, a row's red marks and its red count are the lost records on that broker's disk. */
export function wrongLosses(picture: Picture, ledger: readonly LedgerRow[]): string[] {
  const lost = ledger.filter(({ fate }) => fate === 'lost');
  return cellsOf(picture).flatMap(
    ({ partition, replica: { broker, logStartOffset, logEndOffset }, row, column, name }) => {
      const pieces = (partsOf(column, 'marks')[0]?.paths ?? []).flatMap(({ look, d }) =>
        [...d.matchAll(/M\S+ ([\d.]+)/g)].flatMap(([, y]) =>
          look !== 'break' && isWithin(row, Number(y)) ? look : [],
        ),
      );
      const box = partsOf(column, 'overflow').find(({ key }) => key === broker);
      if (pieces.length === 0 && !box && logEndOffset > logStartOffset) return `the row of ${name} is empty`;
      // A lost mark is drawn in two pieces.
      const counted = box?.look === 'lostCount' ? Number(box.attributes?.['data-omitted']) : 0;
      const drawn = pieces.filter((look) => look === 'lostMark').length / 2 + counted;
      const held = lost.filter(
        (it) =>
          it.partition === partition.name && it.copies.some((copy) => copy.broker === broker && copy.offset !== null),
      );
      return drawn === held.length ? [] : `${name} holds ${held.length} lost records, and shows ${drawn}`;
    },
  );
}

/** The water and the line cover exactly the members of the controller's ISR. */
export function wrongIsr(picture: Picture): string[] {
  const [water = [], lines = []] = ['water', 'watermark'].map((part) => partsOf(picture.shapes, part));
  return cellsOf(picture).flatMap(({ partition, replica: { broker }, row, name }) => {
    const covers = ({ key, rect }: Shape) => `${key}`.startsWith(`${partition.name} `) && isWithin(row, middle(rect).y);
    const isMember = partition.isr.includes(broker);
    return water.some(covers) === isMember && lines.some(covers) === isMember ? [] : `the ISR is wrong for ${name}`;
  });
}

/** A column has at most one star, and a row that has truncated its log counts all records that it has removed. */
export function wrongSigns(picture: Picture): string[] {
  const stars = partsOf(picture.shapes, 'star').map(({ rect }) => rect.x);
  const miscounted = cellsOf(picture).flatMap(({ partition, replica: { broker }, column, name }) => {
    const tape = picture.frame.board.tapes?.partitions.find((it) => it.partition === partition.name);
    const runs = tape?.replicas.find((it) => it.broker === broker)?.truncation?.tail.runs ?? [];
    const [count] = column.find((it) => it.part === 'just-truncated' && it.key === broker)?.text?.match(/\d+/) ?? [];
    const removed = runs.reduce((total, { records }) => total + records, 0);
    return count === undefined || Number(count) === removed ? [] : `${name} has truncated ${removed}, not ${count}`;
  });
  return [...(new Set(stars).size === stars.length ? [] : ['a column has two stars']), ...miscounted];
}

/** Whether its producer had got no acknowledgement for its topic yet, and so may have had to look for the leader. */
function mayHaveSearched(row: LedgerRow, ledger: readonly LedgerRow[], { timeline }: Picture['frame']): boolean {
  const restart = timeline.acts.findLast(({ line, time }) => line === `start ${row.producer}` && time <= row.sentAt);
  return !ledger.some(
    ({ producer, topic, sentAt, result }) =>
      producer === row.producer &&
      topic === row.topic &&
      sentAt >= (restart?.time ?? Number.NEGATIVE_INFINITY) &&
      result.kind === 'acknowledged' &&
      sentAt + result.after <= row.sentAt,
  );
}

function roundedMedian(times: number[]): number | undefined {
  const median = times.sort((a, b) => a - b)[times.length >> 1];
  return median && Number(median.toPrecision(2));
}

/**
 * The median of the last 15 acknowledged records, or the age of one that has been waiting for 2 s. The ledger counts a
 * new producer's search for the leader, which the page leaves out. Such a record counts with anything up to its wait.
 */
export function wrongPrices({ frame }: Picture, ledger: readonly LedgerRow[]): string[] {
  return (['1', 'all'] as const).flatMap((acks) => {
    const rows = ledger.filter((row) => row.acks === acks && row.sentAt >= 0).sort((a, b) => a.n - b.n);
    const age = frame.board.time - (rows.find(({ result }) => result.kind === 'nothing')?.sentAt ?? frame.board.time);
    const [digits, unit] = priceOf(frame, acks)?.text.split(/\s/) ?? [];
    const shown = digits ? Math.round(Number(digits) * (unit === 'ms' ? 1e3 : 1e6)) : undefined;
    const waits = rows
      .flatMap((row) => (row.result.kind === 'acknowledged' ? { row, most: row.result.after } : []))
      .slice(-15)
      .map(({ row, most }) => ({ most, least: mayHaveSearched(row, ledger, frame) ? 0 : most }));
    const [least, most] = (['least', 'most'] as const).map((bound) =>
      age >= 2e6 ? Math.floor(age / 1e6) * 1e6 : roundedMedian(waits.map((wait) => wait[bound])),
    );
    const isRight =
      shown === undefined
        ? age < 2e6 && waits.every((wait) => wait.least === 0)
        : shown >= Number(least) && shown <= Number(most);
    return isRight ? [] : `acks=${acks} shows ${shown}, and the ledger has from ${least} to ${most}`;
  });
}

/**
 * Returns a check for consecutive pictures between two acts. A replica must leave the ISR within a second of the end of
 * its countdown, unless its row says that it awaits the controller, it catches up, or its partition changes first.
 */
export function countdownWatcher(onKept: () => void): (picture: Picture) => string[] {
  const running = new Map<string, { at: number; state: string }>();
  return (picture) =>
    cellsOf(picture).flatMap(({ partition, replica: { broker, caughtUpAt, logEndOffset }, column, name }) => {
      const { board, time } = picture.frame;
      const key = `${picture.screen.name} ${name}`;
      const tape = board.tapes?.partitions.find((it) => it.partition === partition.name);
      const exit = tape?.replicas.find((it) => it.broker === broker)?.isrExit;
      const at = exit?.at;
      const label = column.find((it) => it.part === 'countdown' && it.key === broker);
      const isOnCard = partsOf(picture.shapes, 'timer').some(
        ({ attributes }) => attributes?.['data-silent'] === broker,
      );
      if (exit && !label && !isOnCard) return `${name} is about to leave the ISR, and does not say so`;
      // A follower that has the whole log can't lag, so the next record starts a new countdown.
      // Source: ReplicaState.isCaughtUp.
      const state = `${partition.partitionEpoch} ${caughtUpAt} ${logEndOffset === tape?.logEnd}`;
      const promised = running.get(key);
      if (at === null || promised?.state !== state) running.delete(key);
      if (typeof at === 'number' && !running.has(key)) running.set(key, { at, state });
      if (promised && !partition.isr.includes(broker)) {
        onKept();
        return Math.abs(time - promised.at) <= 1e6 ? [] : `${name} left the ISR at another time than shown`;
      }
      if (time > (running.get(key)?.at ?? time) + 1e6) return `${name} is still in the ISR after its countdown`;
      const seconds = label?.text?.match(/\d+/);
      return seconds && Math.abs(time + Number(seconds) * 1e6 - Number(at)) > 1e6
        ? `the countdown of ${name} is wrong`
        : [];
    });
}
