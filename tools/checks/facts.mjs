// Checks that the page derives no Kafka fact (in sync, committed, leader, under min ISR) and only shows what
// crates/view says. False alarms are listed here, each with its reason.

import { decidingPlaces } from './deciding.mjs';
import { files, place, read, report } from './files.mjs';

const found = 'finds a thing by what it is called; nothing follows from it';
const drawn = 'where something is drawn, and how much room it takes';
const grouped = 'joins neighbours that say the same, so that one says it';
const chosen = 'what a person chose, not what a broker does';

/** By file: the code, and why it decides nothing. */
const allowed = {
  'web/src/model/acting.ts': [['producer.acks === acks', chosen]],
  'web/src/model/question.ts': [
    ['assigned.includes(thing.id)', found],
    ['one.offset === offset', found],
  ],
  'web/src/panel/inspector.ts': [['offset === thing.offset', found]],
  'web/src/render/stage/record_nodes.ts': [
    ['now.offset - before.offset', drawn],
    ['offset - this.#shift', drawn],
  ],
  'web/src/panel/lanes.ts': [
    ['const sameLeader =', grouped],
    ['const sameIsr =', grouped],
    ['heights.leader - BAND', drawn],
    ['(offset - low) / (high - low)', drawn],
    ['const low = Math.min(', drawn],
    ['const high = Math.max(', drawn],
    ['heights.other - THIN.leader - THIN.isr', drawn],
    ['const whole = Math.max(', 'the most that the lane itself shows'],
    [
      'state.isr.length < whole',
      'smaller than the same lane shows elsewhere, as the legend says; not under-replicated',
    ],
  ],
  'web/src/panel/positions.ts': [['leaderKnows !== logEndOffset', 'two numbers of one row that differ are marked']],
  'web/src/panel/produce.ts': [['draft.acks === acks', chosen]],
  'web/src/render/tile_paint.ts': [['a.elr === b.elr', 'whether a tile has to be painted anew']],
  'web/src/render/tip.ts': [['offset === thing.offset', found]],
  'web/src/scene/timer.ts': [
    [
      '(sessionEnds - lastHeartbeat) * quietShare',
      'from when on an arc is drawn, by the share of its time that is over',
    ],
    ['(lagEnds - caughtUpAt) * behindShare', 'from when on an arc is drawn, by the share of its time that is over'],
  ],
  'web/src/scene/dock.ts': [['text.lagEnds(replica.broker', 'a count-down ends at nothing']],
  'web/src/scene/mark.ts': [['assigned.indexOf(id)', drawn]],
  'web/src/scene/rails.ts': [['Math.max(1, partition.assigned.length - 1)', drawn]],
  'web/src/scene/strip.ts': [
    ['record.offset >= signs.appended', 'what the last step appended, by the first offset that the event names'],
    ['const same = highWatermark === logEndOffset', 'two signs in one place have one label'],
    ['lastStableOffset !== highWatermark', 'two signs in one place have one label'],
    ['replica.logEndOffset === replica.logStartOffset', 'there is no cell to draw'],
  ],
  'web/src/render/stage/clients.ts': [['acks === frame.acks', chosen]],
  'web/src/scene/stage/replica.ts': [
    ['const free =', drawn],
    ['inSight(lastStableOffset) === flag', 'two signs in one place have one label'],
    ['leaderKnows === logEndOffset', 'two numbers that are the same are said once'],
  ],
  'web/src/scene/stage/movers.ts': [
    ['offset === base', found],
    ['Math.max(LEAST_TEXT', drawn],
  ],
  'web/src/scene/stage/extended/marks.ts': [['const isCrowded =', drawn]],
  'web/src/text/group_because.ts': [
    ['highWatermark - committed', 'how many lie between two offsets that the answer names'],
  ],
  'web/src/text/txn_because.ts': [
    ['fact.lastStableOffset < fact.highWatermark', 'two numbers that are the same are said once'],
  ],
  'web/src/scene/stage/waits.ts': [['const isLast =', drawn]],
  'web/src/scene/replica.ts': [['readsFrom === broker', found]],
  'web/src/scene/window.ts': [
    ['const longest = Math.max(', drawn],
    ['const end = Math.max(', drawn],
    ['const start = Math.min(', drawn],
  ],
  'web/src/scene/wire.ts': [['Math.abs(offset) < Math.abs(', drawn]],
  'web/src/share/picture/picture.ts': [['assigned.includes(id)', found]],
  'web/src/text/happened.ts': [
    ['event.logEndOffset - event.baseOffset', 'how many lie between two offsets that the event names'],
    ['event.lastSequence - event.sequence', 'how many lie between two numbers that the event names'],
    ['a.baseOffset === b.baseOffset', grouped],
  ],
  'web/src/text/inspector.ts': [
    ['broker.sessionEnds > board.time', 'a count-down that has come to its end'],
    ['assigned.includes(id)', found],
    ['effective === minInsyncReplicas', 'two numbers that are the same are said once'],
  ],
  'web/src/text/time_line.ts': [['band.leader !== bands[i - 1]?.leader', grouped]],
};

const used = new Set();
const sources = files('web/src/').filter((file) => file.endsWith('.ts') && file !== 'web/src/engine/view.ts');
const deciding = sources.flatMap((file) => {
  const text = read(file);
  return decidingPlaces(text).flatMap(({ index, line }) => {
    const reason = allowed[file]?.find(([code]) => line.includes(code));
    if (reason === undefined)
      return [`${place(file, text, index)}: decides what the engine's view should say: ${line}`];
    used.add(reason);
    return [];
  });
});
const stale = Object.entries(allowed).flatMap(([file, reasons]) =>
  reasons
    .filter((reason) => !used.has(reason))
    .map(([code]) => `tools/checks/facts.mjs: ${file} has no ${code} any more`),
);

report([...deciding, ...stale]);
