// Texts for consumer groups and transactions on the stage. A saved offset is what Kafka calls a committed offset.

import type { ConsumerView, GroupView, HolderView, MemberView, RecordNature, TransactionView } from '../engine/view';
import { boardText } from './board';
import { plural } from './quantity';

export const groupText = {
  members: (count: number) => plural(count, 'member'),
  name: (name: string) => `group ${name}`,
  lag: ({ lag, offsets }: GroupView) =>
    offsets.every(({ saved }) => saved === null) ? 'nothing saved' : `lag ${lag ?? 'unknown'}`,
  epochLabel: ({ protocol, epoch }: GroupView) => `${protocol === 'classic' ? 'generation' : 'group epoch'} ${epoch}`,
  whyLag: (name: string) => `Why? The lag of group ${name}`,
  coordinator: ({ coordinator, loading }: GroupView) =>
    coordinator === null ? 'no coordinator' : `broker ${coordinator} ${loading ? 'loads it' : 'coordinates'}`,
  /** Empty for a stable group. */
  state: ({ state }: GroupView) =>
    state === null || state === 'Stable' ? '' : state === 'Empty' ? 'no members' : 'rebalancing',
  inPartition: (words: string, partition: string) => `${words}, in ${partition}`,
  addMember: 'Add a member',
  moreMembers: (count: number) => `+${count} more`,
  /**
   * These three label offsets in a log, as [long form, short form]. A pending offset was saved by an open transaction.
   */
  position: (node: string, offset: number) => [`${node} reads ${offset} next`, `${node} at ${offset}`],
  saved: (offset: number, group: string) => [`${group} saved ${offset}`, `saved ${offset}`],
  pending: (offset: number) => [`${offset} if the transaction commits`, `pending ${offset}`],
};

/**
 * The lines on a member's box. `state` is undefined while it runs. It reads `partitions`; the coordinator thinks it
 * `owns` some.
 */
export function memberLines({ state, partitions }: ConsumerView, member: MemberView): string[] {
  const { listed: isKnownToCoordinator, owns, polling: isPolling } = member;
  const ownershipLines = owns.length === 0 ? [] : [`holds ${partitionList(owns)}`];
  if (state !== undefined) return [boardText.state[state], ...ownershipLines];
  if (!isPolling) return ['does not poll', ...ownershipLines];
  if (partitions.length === 0) return [isKnownToCoordinator ? 'has no partition' : 'not a member'];
  return [`reads ${partitionList(partitions.map(({ partition }) => partition))}`];
}

/** Abbreviates up to three partitions of one topic as "orders-0, 1, 2", and counts them otherwise. */
function partitionList(names: readonly string[]): string {
  if (names.length === 1) return names.join();
  const prefix = names[0]?.replace(/\d+$/, '') ?? '';
  const numbers = names.map((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : ''));
  const canAbbreviate = names.length <= 3 && numbers.every((number) => /^\d+$/.test(number));
  return canAbbreviate ? prefix + numbers.join(', ') : plural(names.length, 'partition');
}

export const transactionText = {
  state: {
    initializing: 'initializing',
    ready: 'no transaction',
    'in-transaction': 'transaction open',
    committing: 'committing',
    aborting: 'aborting',
    'abortable-error': 'must abort',
    'fatal-error': 'fatal error',
  } satisfies Record<NonNullable<TransactionView['state']>, string>,
  buttons: { begin: 'Begin', commit: 'Commit', abort: 'Abort' },
  buttonLabel: (verb: string, node: string) => `${verb}: transaction of ${node}`,
  /** The label below a record's offset, in wordings from the longest to the shortest. */
  cellLabels: {
    open: ['open'],
    committed: [],
    aborted: [],
    'commit-marker': ['commit', '✓'],
    'abort-marker': ['abort', '✕'],
  } satisfies Record<RecordNature, string[]>,
  markerKeys: { '✓': '✓ commit marker', '✕': '✕ abort marker' } as Record<string, string>,
  /** Names the producer whose open transaction holds back the last stable offset; longest wording first. */
  lastStableLabels({ node, producerId, hanging }: HolderView): string[] {
    const who = node ?? `producer ${producerId}`;
    const holds = hanging ? `hanging, from ${who}` : `held by ${who}`;
    return [`last stable offset: ${holds}`, `last stable: ${holds}`, holds];
  },
};

/** Maps each word to itself: the build translates the values, while the keys stay as the engine writes them. */
const recordKinds: Readonly<Record<string, string>> = {
  empty: 'empty',
  open: 'open',
  commit: 'commit',
  abort: 'abort',
  done: 'done',
  delete: 'delete',
  group: 'group',
};

/**
 * Translates the engine's summary of a coordinator's record, which is a word or, for a saved offset, such as `at 42`.
 */
export function coordinatorRecordLabel(summary: string): string {
  return summary.startsWith('at ') ? `at ${summary.slice(3)}` : (recordKinds[summary] ?? summary);
}
