// The page's glossary, and finding its terms in a text.

import { language } from './language';

export interface Entry {
  term: string;
  /** Other spellings and inflections. */
  forms?: readonly string[];
  definition: string;
  translatedTerm?: string | undefined;
}

export const glossary: readonly Entry[] = [
  {
    term: 'broker',
    forms: ['brokers'],
    definition: 'A server of the cluster. It stores replicas: it leads some partitions and follows others.',
  },
  {
    term: 'controller',
    forms: ['controllers'],
    definition:
      'Keeps the metadata of the cluster: who is alive, who leads, who is in the ISR. Records never pass through it.',
  },
  {
    term: 'partition',
    forms: ['partitions'],
    definition: 'One ordered log of a topic. Order and offsets hold within one partition only.',
  },
  {
    term: 'replica',
    forms: ['replicas', 'copies'],
    definition: "One broker's copy of a partition's log. One replica leads, the others follow.",
  },
  {
    term: 'leader',
    forms: ['leads'],
    definition:
      'The one replica that takes writes. All others copy from it, and consumers read from it by default. Among controllers: the active one.',
  },
  {
    term: 'follower',
    forms: ['followers'],
    definition: "A replica that pulls the leader's records in the leader's order. It never takes writes of a client.",
  },
  {
    term: 'offset',
    forms: ['offsets'],
    definition: "A record's number within its partition, given by the leader and the same on every replica.",
  },
  {
    term: 'log end offset',
    forms: ['LEO', 'logEndOffset'],
    definition: 'Where a log ends: the offset that its next record will get. Each replica has its own.',
  },
  {
    term: 'high watermark',
    forms: ['HW', 'highWatermark'],
    definition:
      'The offset below which records are replicated to every in-sync replica, so that consumers may read them.',
  },
  {
    term: 'ISR',
    forms: ['in-sync replicas', 'in-sync replica', 'in-sync'],
    definition:
      'In-sync replicas: the leader and the followers that have caught up with it in the last 30 seconds. It goes by time, not by number of records.',
  },
  {
    term: 'ELR',
    forms: ['eligible leader replicas'],
    definition:
      'Eligible leader replicas: out of the ISR, but known to hold every committed record. They may lead when nobody of the ISR can.',
  },
  {
    term: 'committed',
    definition:
      'Below the high watermark: every in-sync replica has it, and no election from the ISR can lose it. Not the same as the offset a consumer saves.',
  },
  {
    term: 'acks',
    forms: ['acks=all', 'acks=1', 'acks=0'],
    definition:
      "What a producer waits for: 0 nothing, 1 the leader's write, all every in-sync replica. None of them waits for a disk.",
  },
  {
    term: 'batch',
    forms: ['batches'],
    definition: 'Records of one partition that travel and are stored together.',
  },
  {
    term: 'fetch',
    forms: ['fetches'],
    definition:
      "A request for records from an offset on. A follower's fetch also tells the leader that it has everything below that offset.",
  },
  {
    term: 'parked',
    definition: 'A request that cannot be answered yet waits at its broker until it can, or until its time is up.',
  },
  {
    term: 'leader epoch',
    forms: ['epoch', 'leaderEpoch', 'currentLeaderEpoch', 'partitionLeaderEpoch'],
    definition:
      'Counts the leaders of a partition, or of the quorum. Every record carries the epoch of the leader that took it; a request of an older epoch is refused.',
  },
  {
    term: 'min.insync.replicas',
    definition:
      'With fewer ISR members than this, acks=all is refused and the high watermark stops advancing. acks=all still waits for the whole ISR.',
  },
  {
    term: 'replica.lag.time.max.ms',
    definition: 'How long a follower may fail to catch up before the leader takes it out of the ISR: 30 s by default.',
  },
  {
    term: 'preferred leader',
    forms: ['preferred'],
    definition: 'The first replica of the assignment. Leadership goes back to it when a rebalance asks for it.',
  },
  {
    term: 'fenced',
    definition: 'A broker from which the controller hears no heartbeats: it may not lead or join an ISR.',
  },
  {
    term: 'metadata',
    definition:
      'What the cluster knows about itself. Brokers pull it from the controller, so each may be a little behind.',
  },
  {
    term: 'position',
    definition: 'The next offset a consumer will read. It moves by reading, whether or not it is saved.',
  },
  {
    term: 'lag',
    definition:
      "How far behind. A consumer lags behind the high watermark (with read_committed, the last stable offset), a follower behind the leader's log end: two different things.",
  },
  {
    term: 'truncated',
    definition: 'Cut from the end: a follower gives up records that its leader does not have.',
  },
  {
    term: 'last known ELR',
    forms: ['lastKnownElr', 'last known leader'],
    definition:
      'The broker that was leader when the ISR and the ELR became empty. It leads again once it is back, although it may lack records.',
  },
  {
    term: 'unclean election',
    forms: ['unclean'],
    definition:
      'Chooses a leader that may lack committed records, because no other replica is available. The records that it lacks are lost. Off by default.',
  },
  {
    term: 'partition epoch',
    forms: ['partitionEpoch'],
    definition:
      "Rises with every change of a partition's metadata. The controller refuses an ISR change that carries an older one.",
  },
  {
    term: 'broker epoch',
    forms: ['brokerEpoch'],
    definition:
      'Identifies one registration of a broker. The controller assigns a higher one each time the broker registers.',
  },
  {
    term: 'assignment',
    definition: 'The brokers assigned to a partition, in order. The first is the preferred leader.',
  },
  {
    term: 'session',
    forms: ['sessions', 'broker.session.timeout.ms'],
    definition:
      'As long as heartbeats of a broker reach the controller, its session goes on: it ends 9 s after the last one, and the broker is fenced.',
  },
  {
    term: 'heartbeat',
    forms: ['heartbeats'],
    definition:
      'What a broker sends to the controller every 2 s, to report that it is alive and how much metadata it has read.',
  },
  {
    term: 'controlled shutdown',
    definition: 'A broker that is to stop asks the controller first, which moves its leaderships to others.',
  },
  {
    term: 'log start offset',
    forms: ['logStartOffset'],
    definition: 'The first offset still in a log. What came before was deleted, by retention or on request.',
  },
  {
    term: 'recovery point',
    forms: ['recoveryPoint'],
    definition:
      'Up to here a log is flushed to its disk. A process that crashes loses nothing above it; a machine that loses power may.',
  },
  {
    term: 'linger.ms',
    definition: 'How long a producer waits for more records before it sends a batch: 5 ms by default.',
  },
  {
    term: 'accumulator',
    definition: 'Where a producer keeps records until they are sent. No broker knows of them yet.',
  },
  {
    term: 'idempotent',
    definition:
      'An idempotent producer numbers its batches, so that a leader recognises a duplicate and refuses a gap. It is the default.',
  },
  {
    term: 'producer id',
    forms: ['producer ids', 'producerId'],
    definition: 'Identifies an idempotent producer. A broker assigns it when the producer starts.',
  },
  {
    term: 'producer epoch',
    forms: ['producerEpoch'],
    definition:
      'Rises each time a producer id is initialised again. Sequence numbers then restart at 0, and batches of an older epoch are refused.',
  },
  {
    term: 'sequence number',
    forms: ['sequence numbers', 'baseSequence'],
    definition:
      'Numbers the records of one producer in one partition. A leader accepts only the next number: a repeated one is a duplicate, and any other is a gap.',
  },
  {
    term: 'transaction',
    forms: ['transactions', 'transactional'],
    definition:
      'Records in several partitions that are committed or aborted together; a marker in each log says which.',
  },
  {
    term: 'marker',
    forms: ['markers'],
    definition:
      'The record that commits or aborts a transaction in one partition. It takes an offset, but no application gets it.',
  },
  {
    term: 'group',
    forms: ['groups'],
    definition: 'Consumers that share partitions, one member for each, and keep their saved offsets in Kafka.',
  },
  {
    term: 'committed offset',
    forms: ['committed offsets', 'saved offset', 'saved offsets'],
    definition: "Where reading goes on after a restart. A group's is a record in the topic __consumer_offsets.",
  },
  {
    term: 'coordinator',
    definition:
      'The broker in charge of a group or a transaction: the leader of the internal partition that stores it.',
  },
  {
    term: 'rebalance',
    definition: "Reassigning a group's partitions among its members, as when one joins or leaves.",
  },
  {
    term: 'quorum',
    forms: ['voter', 'voters', 'majority'],
    definition:
      'The controllers that vote. More than half of them must agree to elect the active one or to commit metadata.',
  },
  {
    term: 'pre-vote',
    forms: ['pre-votes'],
    definition: 'A trial election that raises no epoch, so that a controller that is cut off disturbs nobody.',
  },
  {
    term: 'last stable offset',
    forms: ['lastStableOffset'],
    definition:
      'Below it every transaction is decided. Consumers with isolation.level=read_committed stop there, others at the high watermark.',
  },
];

const byForm = new Map<string, Entry>(
  glossary.flatMap((entry) => [entry.term, ...(entry.forms ?? [])].map((form) => [form.toLowerCase(), entry] as const)),
);

/** A translation adds its own forms. The English ones stay, for texts that are not translated. */
if (language) {
  for (const entry of glossary) {
    const forms = language.terms[entry.term] ?? [];
    for (const form of forms) byForm.set(form.toLowerCase(), entry);
    entry.translatedTerm = forms[0];
  }
}

const allForms = [...byForm.keys()]
  .sort((a, b) => b.length - a.length)
  .map((form) => form.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
  .join('|');
/** Whole words only. Chinese characters are not word characters here, so a term is found in the middle of a sentence. */
const anyForm = new RegExp(
  language ? `(?<![\\wÀ-ɏ.-])(${allForms})(?![\\wÀ-ɏ-]|\\.\\w)` : `(?<![\\w.-])(${allForms})(?![\\w-]|\\.\\w)`,
  'gi',
);

export type Span = { text: string; entry?: Entry };

/** Splits a text into spans and marks each term's first occurrence. `seen` carries over between a panel's texts. */
export function markTerms(text: string, seen = new Set<Entry>()): Span[] {
  const spans: Span[] = [];
  let from = 0;
  for (const match of text.matchAll(anyForm)) {
    const entry = entryOf(match[0].toLowerCase(), text);
    if (entry === undefined || seen.has(entry)) continue;
    seen.add(entry);
    if (match.index > from) spans.push({ text: text.slice(from, match.index) });
    spans.push({ text: match[0], entry });
    from = match.index + match[0].length;
  }
  if (from < text.length) spans.push({ text: text.slice(from) });
  return spans;
}

/** The entry that `form` means in `text`, or undefined if it has another sense there. "Epoch" is by default the leader epoch. */
function entryOf(form: string, text: string): Entry | undefined {
  if (language) {
    const otherSense = language.otherSenses[byForm.get(form)?.term ?? ''];
    if (otherSense !== undefined && new RegExp(otherSense, 'i').test(text)) return undefined;
  }
  // A transaction, a group's offset and metadata are committed in other senses than a record.
  if (form === 'committed' && /transaction|group|member|majority|quorum|voter/i.test(text)) return undefined;
  if (form !== 'epoch') return byForm.get(form);
  if (/coordinator|group|quorum|vote|controller \d/i.test(text)) return undefined;
  return byForm.get(/sequence number|producer \d|its epoch/i.test(text) ? 'producer epoch' : form);
}

export const termOf = (entry: Entry): string => (language && entry.translatedTerm) || entry.term;

/** The glossary entry for a field name, if there is one. */
export function definitionOf(name: string): Entry | undefined {
  return byForm.get(name.toLowerCase());
}

export function define(term: string): Entry {
  const entry = byForm.get(term.toLowerCase());
  if (entry === undefined) throw new Error(`no definition of ${term}`);
  return entry;
}
