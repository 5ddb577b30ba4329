// Chooses labels of the Settings tab.

import type { ConfigListing, ConfigScope } from '../engine/view';
import { settingWords as words } from './labels/setting';
import { nodeName } from './phrases';

/**
 * A setting's range: `at least 1`, `0 to 1`, or nothing. An empty `least` or `most` means that there is no such limit.
 */
export function rangeLabel({ least, most, kind }: ConfigListing): string {
  if (kind !== 'number' || least === '') return '';
  return most === '' ? words.atLeast({ least }) : words.range({ least, most });
}

export const defaultLabel = (value: string) => (value === '' ? words.emptyByDefault : words.defaultIs({ value }));

export function appliedNote(name: string, value: string): string {
  return value === '' ? words.wasReset({ name }) : words.applied({ name, value });
}

/** The drop-down label of the topic or process whose settings are shown. An empty `owner` means the whole cluster. */
export function ownerName(scope: ConfigScope, owner: string): string {
  // Free play's producers share a name, but each has its own settings.
  if (owner !== '') return nodeName(owner.replace(/^producer-acks-([01])$/, 'producer (acks=$1)'));
  return scope === 'topic' ? words.clusterDefault : words.allBrokers;
}
