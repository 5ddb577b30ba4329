// Binary search, for the lists that grow with a run.

/**
 * The index of the first item for which a predicate holds, or else the length. The predicate must hold for all later
 * items too.
 */
export function firstIndexWhere<T>(items: readonly T[], predicate: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (predicate(items[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The last item for which a predicate holds. The predicate must hold for all earlier items too. */
export function lastWhere<T>(items: readonly T[], predicate: (item: T) => boolean): T | undefined {
  return items[firstIndexWhere(items, (item) => !predicate(item)) - 1];
}
