// The page's glossary of Kafka's terms, and the search for those terms in a text.

import { labelFor } from './label_file';
import { glossaryLabels } from './labels/glossary';
import { onceFor, type Words } from './words';

/**
 * Each term, with the other spellings and inflections by which it is recognised. A word's sense is never guessed from
 * its sentence, so the definition of a word with several senses gives them all.
 */
const otherForms = {
  broker: ['brokers'],
  controller: ['controllers'],
  partition: ['partitions'],
  replica: ['replicas', 'copies'],
  leader: ['leads'],
  follower: ['followers'],
  offset: ['offsets'],
  'log end offset': ['LEO', 'logEndOffset'],
  'high watermark': ['HW', 'highWatermark'],
  ISR: ['in-sync replicas', 'in-sync replica', 'in-sync'],
  ELR: ['eligible leader replicas'],
  committed: [],
  acks: ['acks=all', 'acks=1', 'acks=0'],
  batch: ['batches'],
  fetch: ['fetches'],
  parked: [],
  epoch: [],
  'leader epoch': ['leaderEpoch', 'currentLeaderEpoch', 'partitionLeaderEpoch'],
  'min.insync.replicas': [],
  'replica.lag.time.max.ms': [],
  'preferred leader': ['preferred'],
  fenced: [],
  metadata: [],
  position: [],
  lag: [],
  truncated: [],
  'last known ELR': ['lastKnownElr', 'last known leader'],
  'unclean election': ['unclean'],
  'partition epoch': ['partitionEpoch'],
  'broker epoch': ['brokerEpoch'],
  assignment: [],
  session: ['sessions', 'broker.session.timeout.ms'],
  heartbeat: ['heartbeats'],
  'controlled shutdown': [],
  'log start offset': ['logStartOffset'],
  'recovery point': [],
  'linger.ms': [],
  accumulator: [],
  idempotent: [],
  'producer id': ['producer ids', 'producerId'],
  'producer epoch': ['producerEpoch'],
  'sequence number': ['sequence numbers', 'baseSequence'],
  transaction: ['transactions', 'transactional'],
  marker: ['markers'],
  group: ['groups'],
  'committed offset': ['committed offsets', 'saved offset', 'saved offsets'],
  coordinator: [],
  rebalance: [],
  quorum: ['voter', 'voters', 'majority'],
  'pre-vote': ['pre-votes'],
  'last stable offset': ['lastStableOffset'],
} satisfies Record<string, string[]>;

export type Term = keyof typeof otherForms;

export const allTerms = Object.keys(otherForms) as Term[];

export const definitionOf = (words: Words, term: Term): string => labelFor(glossaryLabels(words), term) ?? '';

/** The term as the heading of its definition. */
export const headingOf = ({ language }: Words, term: Term): string => language?.terms[term]?.[0] ?? term;

/** All the ways to write a term. */
export const formsOf = ({ language }: Words, term: Term): string[] => [
  term,
  ...otherForms[term],
  ...(language?.terms[term] ?? []),
];

/** Each term by its lower-case forms. A translation adds forms; the English ones stay for untranslated texts. */
const termsByForm = onceFor(({ language }: Words) => {
  const forms = [
    ...allTerms.flatMap((term) => [term, ...otherForms[term]].map((form) => ({ form, term }))),
    ...allTerms.flatMap((term) => (language?.terms[term] ?? []).map((form) => ({ form, term }))),
  ];
  return new Map(forms.map(({ form, term }) => [form.toLowerCase(), term]));
});

/** Looks up a term by any of its forms, such as the field name `logEndOffset`. */
export const findTerm = (words: Words, name: string): Term | undefined => termsByForm(words).get(name.toLowerCase());

/** Matches a form, but not inside a word or a dotted name. */
const anyForm = onceFor((words: Words) => {
  // The longest come first, so that "leader epoch" wins over "leader".
  const alternatives = [...termsByForm(words).keys()]
    .sort((a, b) => b.length - a.length)
    .map((form) => form.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
    .join('|');
  // À-ɏ are accented letters; Chinese characters may adjoin a form.
  const letters = words.language ? '\\wÀ-ɏ' : '\\w';
  return new RegExp(`(?<![${letters}.-])(${alternatives})(?![${letters}-]|\\.\\w)`, 'gi');
});

/**
 * Splits a text into spans, and marks each term where it first occurs. `markedTerms` are skipped, and new ones are
 * added to it.
 */
export function markTerms(words: Words, text: string, markedTerms = new Set<Term>()): { text: string; term?: Term }[] {
  const spans = [];
  let from = 0;
  for (const match of text.matchAll(anyForm(words))) {
    const term = findTerm(words, match[0]);
    if (term === undefined || markedTerms.has(term)) continue;
    markedTerms.add(term);
    spans.push({ text: text.slice(from, match.index) }, { text: match[0], term });
    from = match.index + match[0].length;
  }
  return [...spans, { text: text.slice(from) }].filter((span) => span.text !== '');
}
