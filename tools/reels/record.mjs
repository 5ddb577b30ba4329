// Records reels: the engine's views of a shipped story, which play before the engine has loaded. web/src/engine/reel.ts
// defines the format.
//
// A reel holds every position near an event, and only a few of each wait in between.

import { readFileSync } from 'node:fs';
import { gzip } from 'pako';
import { storyCards } from './cards.mjs';
import { change, Slots } from './change.mjs';
import { withText } from './sentences.mjs';
import { ALL, wholeBoard } from './whole_board.mjs';

/** µs of model time before and after whatever happens. Event pace folds only waits longer than their sum. */
const BEFORE = 5_000;
const AFTER = 40_000;
/** How many positions of a wait are kept, and their minimum distance in µs. */
const OF_A_WAIT = 12;
const APART = 250_000;
/** Fields that hold a moment of model time. */
const times = [
  'time',
  'sentAt',
  'deliverAt',
  'since',
  'until',
  'lastHeartbeat',
  'sessionEnds',
  'caughtUpAt',
  'behindSince',
  'lagEnds',
];

/** Yields each file's name and content (gzipped JSON). */
export function* record(engine) {
  const cards = storyCards(engine);
  yield ['all.stories', packed(cards)];
  const stories = cards.map(({ name, title, summary, group }) => ({ name, title, summary, group }));
  const freePlay = readFileSync(new URL('../../web/src/model/free_play.story', import.meta.url), 'utf8');
  yield ['free_play.reel', packed(reelOf(engine, stories[0], null, freePlay, everyPosition))];
  for (const [i, listing] of stories.entries()) {
    const reel = reelOf(engine, listing, stories[i + 1] ?? null);
    yield [`${listing.name}.reel`, packed(reel)];
  }
}

const packed = (value) => gzip(JSON.stringify(value), { level: 9 });

/** Free play shows its idle fetches, too. */
const everyPosition = (_, { begin, end }) =>
  Array.from({ length: end.position - begin.position + 1 }, (_, i) => begin.position + i);

function reelOf(engine, listing, next, text = engine.storyText(listing.name), positionsOf = positions) {
  const session = engine.open(text);
  const timeline = session.timeline(0);
  const clock = { names: times, now: timeline.begin.time };
  const slots = new Slots();
  let before = { board: null, why: null, lines: null };
  const recorded = positionsOf(session, timeline);
  const frames = recorded.map((position, i) => {
    const board = session.board(position, wholeBoard(timeline.partitions));
    const why = Object.fromEntries(
      board.partitions.map(({ name }) => [name, withText(session.answer({ kind: 'high-watermark', partition: name }))]),
    );
    const lines = withText(session.log(position, 1).filter(({ lastPosition }) => lastPosition === position));
    clock.now = board.time;
    const frame = change(before, { board, why, lines }, clock, slots);
    before = { board, why, lines };
    const isLast = position === timeline.end.position || recorded[i + 1] === position + 1;
    return [position, board.time, frame, ...(isLast ? [] : [session.board(position + 1, wholeBoard([])).time])];
  });
  const happened = recorded.flatMap((at) => session.happened(at, ALL).filter(({ position }) => position === at));
  const reel = {
    engine: engine.engineVersion(),
    listing,
    next,
    text: session.text(),
    kinds: engine.momentKinds(),
    times,
    timeline,
    // Without columns all is told.
    lanes: session.lanes(new Float64Array(), 1, Uint32Array.from(timeline.partitions.keys()), new Uint32Array()),
    happened,
    frames,
  };
  session.free();
  return reel;
}

function positions(session, { begin, end, moments, captions, acts }) {
  const ofMoments = moments.filter((_, i) => i % 4 === 1);
  const ofMarks = [begin, ...captions, ...acts, end].map(({ time }) => time);
  const marks = [...ofMoments, ...ofMarks].filter((time) => time >= begin.time).sort((a, b) => a - b);
  const at = (time) => Math.min(end.position, Math.max(begin.position, session.positionAt(time).position));
  const positions = new Set();
  for (const [i, mark] of marks.entries()) {
    for (let position = at(mark - BEFORE); position <= at(mark + AFTER); position++) positions.add(position);
    const [from, wait] = [mark + AFTER, (marks[i + 1] ?? mark) - BEFORE - mark - AFTER];
    const times = Math.min(OF_A_WAIT, Math.floor(wait / APART));
    for (let time = 1; time <= times; time++) positions.add(at(from + Math.floor((wait * time) / (times + 1))));
  }
  return [...positions].sort((a, b) => a - b);
}
