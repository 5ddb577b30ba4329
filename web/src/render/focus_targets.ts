// The elements of a picture that the arrow keys can reach, and the current selection.

import { type Entity, sameEntity } from '../model/entity';

export class FocusTargets {
  readonly byKey = new Map<string, HTMLElement>();
  selected: Entity | null = null;
  /** The rest of a multiple selection. */
  also: readonly Entity[] = [];

  isSelected(entity: Entity): boolean {
    return sameEntity(this.selected, entity) || this.also.some((other) => sameEntity(other, entity));
  }

  /** Drops the elements that have left the DOM. */
  prune(): void {
    for (const [key, element] of this.byKey) if (!element.isConnected) this.byKey.delete(key);
  }
}
