// Chooses the texts for consumer groups and transactions on the stage.

import type { ConsumerView, GroupView, HolderView, MemberView, RecordNature } from '../engine/view';
import { labelFor } from './label_file';
import { boardWords } from './labels/board';
import { groupWords as words } from './labels/group';
import { transactionWords } from './labels/transaction';

export function groupLagLabel({ lag, offsets }: GroupView): string {
  return offsets.every(({ saved }) => saved === null) ? words.nothingSaved : words.lag({ lag });
}

/** Empty for a stable group. */
export function groupStateLabel({ state }: GroupView): string {
  if (state === null || state === 'Stable') return '';
  return state === 'Empty' ? words.noMembers : words.rebalancing;
}

/**
 * The lines on a member's box. `state` is undefined while it runs. It reads `partitions`; the coordinator thinks it
 * `owns` some.
 */
export function memberLines({ state, partitions }: ConsumerView, member: MemberView): string[] {
  const { listed: isKnownToCoordinator, owns, polling: isPolling } = member;
  const ownershipLines = owns.length === 0 ? [] : [words.holds({ partitions: partitionList(owns) })];
  if (state !== undefined) return [boardWords.state[state], ...ownershipLines];
  if (!isPolling) return [words.doesNotPoll, ...ownershipLines];
  if (partitions.length === 0) return [isKnownToCoordinator ? words.hasNoPartition : words.notAMember];
  return [words.reads({ partitions: partitionList(partitions.map(({ partition }) => partition)) })];
}

/** Abbreviates up to three partitions of one topic as "orders-0, 1, 2", and counts them otherwise. */
function partitionList(names: readonly string[]): string {
  if (names.length === 1) return names.join();
  const prefix = names[0]?.replace(/\d+$/, '') ?? '';
  const numbers = names.map((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : ''));
  const canAbbreviate = names.length <= 3 && numbers.every((number) => /^\d+$/.test(number));
  return canAbbreviate ? prefix + numbers.join(', ') : words.partitionCount({ count: names.length });
}

/** The label below a record's offset, in wordings from the longest to the shortest. */
export function transactionCellLabels(nature: RecordNature): string[] {
  if (nature === 'commit-marker') return transactionWords.commitCell;
  if (nature === 'abort-marker') return transactionWords.abortCell;
  return nature === 'open' ? [transactionWords.openCell] : [];
}

/** Names the producer whose open transaction holds back the last stable offset; longest wording first. */
export function lastStableLabels({ node, producerId, hanging }: HolderView): string[] {
  const who = node ?? transactionWords.producerId({ id: producerId });
  return transactionWords.lastStableLabels({ who, isHanging: hanging });
}

/** The label for the engine's summary of a coordinator's record: a word or, for a saved offset, such as `at 42`. */
export function coordinatorRecordLabel(summary: string): string {
  if (summary.startsWith('at ')) return words.savedAt({ offset: summary.slice(3) });
  return labelFor(words.recordKinds, summary) ?? summary;
}
