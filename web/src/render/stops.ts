// Registry of keyboard focus targets ("stops"), and of what is selected.

import { sameThing, type Thing } from '../model/thing';

export class Stops {
  readonly byKey = new Map<string, HTMLElement>();
  selected: Thing | null = null;
  /** Selected together with it. */
  also: readonly Thing[] = [];

  isSelected(thing: Thing): boolean {
    return sameThing(this.selected, thing) || this.also.some((other) => sameThing(other, thing));
  }

  /** What is no longer there. */
  forget(): void {
    for (const [key, element] of this.byKey) if (!element.isConnected) this.byKey.delete(key);
  }
}
