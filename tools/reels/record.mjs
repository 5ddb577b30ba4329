// Records reels. web/src/engine/reel.ts
// defines the format.
//
// A reel holds every position near an event, and only a few of each wait in between.

import { readFileSync } from 'node:fs';
import { gzip } from 'pako';
import { storyCards } from './cards.mjs';
import { change, Slots } from './change.mjs';

import { narrationWithText, withText } from './sentences.mjs';
import { wholeBoard } from './whole_board.mjs';

/** µs of model time before and after whatever happens. Event pace skips only waits longer than their sum. */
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

/** What the stage's *Send* button asks for at first, but for acks. web/test/unit/first_acts.test.ts checks it. */
const FIRST_RECORD = { topic: 'orders', partition: '0', key: '', value: 'OrderPlaced' };
/** µs after `begin` at which they are done: half a second on the screen. */
const FIRST_ACT_AT = 50_000;
/** Within this many µs everything that follows from one of them is over. */
const FIRST_ACT_HORIZON = 12_000_000;
/** µs around each of their moments that free play shows in slow motion, also beside a shortened wait. */
const FREE_PLAY_MARGINS = { before: 100_000, after: 200_000 };

/** Yields each file's name and content (gzipped JSON). */
export function* record(engine) {
  const cards = storyCards(engine);
  yield ['all.stories', packed(cards)];
  const stories = cards.map(({ name, title, summary, group }) => ({ name, title, summary, group }));
  const freePlay = readFileSync(new URL('../../crates/scenario/free_play/start.story', import.meta.url), 'utf8');
  yield ['free_play.reel', packed(reelOf(engine, stories[0], null, freePlay, everyPosition))];
  yield ['free_play.acts', packed(firstActs(engine, freePlay).map((act) => recordedAct(engine, freePlay, act)))];
  for (const [i, listing] of stories.entries()) {
    const reel = reelOf(engine, listing, stories[i + 1] ?? null);
    yield [`${listing.name}.reel`, packed(reel)];
  }
}

/** A lower `memLevel` makes shorter blocks, each with its own code table, which suits a reel's different parts. */
const packed = (value) => gzip(JSON.stringify(value), { level: 9, memLevel: 6 });

/** Free play shows its idle fetches, too. */
const everyPosition = (_, { begin, end }) =>
  Array.from({ length: end.position - begin.position + 1 }, (_, i) => begin.position + i);

function reelOf(engine, listing, next, text = engine.storyText(listing.name), positionsOf = positions) {
  const session = engine.open(text);
  const reel = {
    engine: engine.engineVersion(),
    listing,
    next,
    kinds: engine.momentKinds(),
    ...recording(session, positionsOf),
  };
  session.free();
  return reel;
}

/** The likeliest first acts of free play: *Send* with each acks, and the button of each broker. */
function firstActs(engine, story) {
  const session = engine.open(story);
  const { position } = session.timeline(0).begin;
  const answered = (request) => [request, session.actionLines(position, request)];
  const wait = answered({ kind: 'wait-until', micros: FIRST_ACT_AT });
  const sends = ['all', '1', '0'].map((acks) => {
    const records = { ...FIRST_RECORD, acks, headers: '', count: '', rate: '', size: '' };
    const send = answered({ kind: 'produce', records, losesAnswer: false });
    return { line: send[1], requests: [wait, send] };
  });
  const buttons = session.board(position, wholeBoard([])).brokers.flatMap(({ controls }) => controls);
  session.free();
  return [...sends, ...buttons.map(({ line }) => ({ line, requests: [wait] }))];
}

function recordedAct(engine, story, { line, requests }) {
  const [[, wait]] = requests;
  const session = engine.open(story);
  const time = session.timeline(0).begin.time + FIRST_ACT_AT;
  const at = { position: session.positionAt(time).position, time };
  const start = { ...frameAt(session, at.position, session.timeline(0).partitions), narration: null };
  const end = session.act(at.position, `${wait}\n${line}`);
  const ahead = session.fork();
  ahead.extendBy(FIRST_ACT_HORIZON);
  const lastMoment = Math.max(end.time, ahead.timeline(0).moments.at(-3));
  ahead.free();
  session.extendBy(lastMoment + FREE_PLAY_MARGINS.after - end.time);
  const afterAct = (_, timeline) => positions(session, timeline, FREE_PLAY_MARGINS).filter((one) => one > at.position);
  const reel = recording(
    session,
    afterAct,
    (position) => ({ narration: narrationWithText(session.narration(position)) }),
    start,
  );
  const byHand = session.userActsText();
  session.free();
  return { line, requests, at, end, reel: { ...reel, byHand, text: reel.text.slice(story.length) } };
}

function frameAt(session, position, partitions) {
  const board = session.board(position, wholeBoard(partitions));
  const why = Object.fromEntries(
    board.partitions.map(({ name }) => [
      name,
      withText(session.answerAt(position, { kind: 'high-watermark', partition: name })),
    ]),
  );
  const lines = withText(session.log(position, 1).filter(({ lastPosition }) => lastPosition === position));
  return { board, why, lines };
}

/**
 * `more` gives further answers for a position. The first frame is a delta against `start`, which has
 * the same fields as a frame.
 */
function recording(session, positionsOf, more = () => ({}), start = { board: null, why: null, lines: null }) {
  const timeline = session.timeline(0);
  const clock = { names: times, now: timeline.begin.time };
  const slots = new Slots();
  let before = start;
  const recorded = positionsOf(session, timeline);
  const frames = recorded.map((position, i) => {
    const now = { ...frameAt(session, position, timeline.partitions), ...more(position) };
    clock.now = now.board.time;
    const frame = change(before, now, clock, slots);
    before = now;
    const isLast = position === timeline.end.position || recorded[i + 1] === position + 1;
    return [position, clock.now, frame, ...(isLast ? [] : [session.board(position + 1, wholeBoard([])).time])];
  });
  // Asking for one event gives all of its instant.
  const happened = recorded.flatMap((at) => session.latestEvents(at, 1).filter(({ position }) => position === at));
  return {
    text: session.text(),
    times,
    timeline,
    // Without columns nothing is merged.
    lanes: session.lanes(new Float64Array(), 1, Uint32Array.from(timeline.partitions.keys()), new Uint32Array()),
    happened,
    frames,
  };
}

function positions(
  session,
  { begin, end, moments, captions, acts },
  { before, after } = { before: BEFORE, after: AFTER },
) {
  const ofMoments = moments.filter((_, i) => i % 4 === 1);
  const ofMarks = [begin, ...captions, ...captions.flatMap(({ stop }) => stop ?? []), ...acts, end].map(
    ({ time }) => time,
  );
  const marks = [...ofMoments, ...ofMarks].filter((time) => time >= begin.time).sort((a, b) => a - b);
  const at = (time) => Math.min(end.position, Math.max(begin.position, session.positionAt(time).position));
  const positions = new Set();
  for (const [i, mark] of marks.entries()) {
    for (let position = at(mark - before); position <= at(mark + after); position++) positions.add(position);
    const from = mark + after;
    const wait = (marks[i + 1] ?? mark) - before - mark - after;
    const times = Math.min(OF_A_WAIT, Math.floor(wait / APART));
    for (let time = 1; time <= times; time++) positions.add(at(from + Math.floor((wait * time) / (times + 1))));
  }
  return [...positions].sort((a, b) => a - b);
}
