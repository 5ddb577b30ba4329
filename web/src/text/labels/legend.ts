// Written by `npm run labels` from messages/en/page/legend.ftl.

import { labelFile } from '../label_file';

export const legendWords = labelFile('legend', {
  title: "Legend",
  meanings: {
    safe: "Record C at offset 2. Its name is its key, or a letter. Filled: this broker knows that it is safe.",
    unsafe: "Outlined: stored here, but not known to be safe.",
    epoch: "Each leader epoch has its own colour.",
    lost: "Dashed: lost, or about to be cut off.",
    flag: "The high watermark, as this broker knows it. Consumers stop here.",
    fetch: "A follower asks the leader for the next offset.",
    ring: "A request that waits, or a timer.",
    distance: "How far a follower or a consumer is behind.",
    gauge: "A limited network or disk and how much is in use (purple: replication), or how much of a log is copied.",
    split: "A network split. A shaded box around brokers is a rack.",
    earlier: "Earlier records are out of sight.",
  },
});
