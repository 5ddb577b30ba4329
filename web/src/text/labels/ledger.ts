// Written by `npm run labels` from messages/en/page/ledger.ftl.

import { labelFile, type Value } from '../label_file';

export const ledgerLabels = labelFile('ledger', ({ functions, selects, text }) => ({
  title: "Durability ledger",
  viewSelector: "What to show",
  views: {
    records: "Records",
    costs: "Costs",
  },
  caption: "One row per record that was handed to send(), the newest first",
  columns: {
    record: "Record",
    producer: "Producer",
    with: "acks",
    place: "Partition @ offset",
    told: "Producer was told",
    copies: "Copies, by broker",
    fate: "State",
  },
  noneYet: "No record has been sent yet.",
  historyLabel: ($: { record: Value }) => (text`What became of ${$.record}`),
  inPageCache: "in the page cache",
  onDisk: "flushed to disk",
  noCopy: "no copy",
  processDown: "process down",
  showFlushed: "Show flushed data on the stage",
  formerPlace: ($: { partition: Value; offset: Value }) => (text`${$.partition}, was @ ${$.offset}`),
  acknowledged: ($: { micros: number }) => (text`success, after ${functions.DURATION($.micros)}`),
  failed: ($: { error: Value; micros: number }) => (text`${$.error}, after ${functions.DURATION($.micros)}`),
  timedOut: ($: { micros: number }) => (text`timeout, after ${functions.DURATION($.micros)}`),
  noResult: {
    nothing: "nothing yet",
    unasked: "nothing (acks=0)",
    unknown: "nothing: connection lost",
  },
  copy: ($: { process: Value; broker: Value; place: Value }) => ((selects($.process, 'down') ? text`broker ${$.broker}: ${$.place}, process down` : selects($.process, 'paused') ? text`broker ${$.broker}: ${$.place}, process paused` : text`broker ${$.broker}: ${$.place}`)),
  fates: {
    waiting: "on its way",
    uncommitted: "not committed",
    committed: "committed",
    undecided: "undecided",
    'not-stored': "not stored",
    lost: "lost",
  },
  aborted: "stored, aborted",
  inOpenTransaction: ($: { fate: Value }) => (text`${$.fate}, transaction open`),
  duplicated: ($: { fate: Value }) => (text`${$.fate}, twice`),
  cleaned: ($: { why: Value }) => ((selects($.why, 'replaced') ? "replaced by a newer record" : "removed by compaction")),
}));
