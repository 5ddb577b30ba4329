// Applies the deltas that a reel's frames are stored as. tools/reels/change.mjs writes them and describes the format.

export interface Clock {
  /** Fields that hold a model time. They are stored relative to `now`. */
  names: readonly string[];
  now: number;
}

type Value = null | boolean | number | string | Value[] | { [name: string]: Value };
type Fields = { [name: string]: Value };

/** The array items seen so far. A similar item is stored as a delta against one of them. */
export type Slots = Value[];

/** Applies a delta. Unchanged parts keep their identity. */
export function applyDelta<T>(before: T, delta: unknown, clock: Clock, slots: Slots): T {
  return applyToValue(before as Value, delta as Value, clock, slots) as T;
}

/** A primitive delta replaces the value. An object delta lists changed fields or indexes. `[literal]` replaces an object. */
function applyToValue(before: Value, delta: Value, clock: Clock, slots: Slots): Value {
  if (delta === null || typeof delta !== 'object') return delta;
  if (Array.isArray(before)) {
    if (Array.isArray(delta)) return applyToArray(before, delta, clock, slots);
    const items = [...before];
    for (const [index, one] of Object.entries(delta)) {
      items[Number(index)] = applyToValue(before[Number(index)] as Value, one, clock, slots);
    }
    return items;
  }
  if (before === null || typeof before !== 'object') return readLiteral(delta, clock);
  if (Array.isArray(delta)) return readLiteral(delta[0] as Value, clock);
  const fields: Fields = { ...before };
  for (const [name, one] of Object.entries(delta)) {
    fields[name] = absoluteTime(name, one, clock) ?? applyToValue(before[name] as Value, one, clock, slots);
  }
  return fields;
}

/** The delta is `[indexes to remove, ...items to append]`. */
function applyToArray(before: Value[], [removed, ...added]: Value[], clock: Clock, slots: Slots): Value[] {
  const gone = new Set(removed as number[]);
  return [...before.filter((_, index) => !gone.has(index)), ...added.map((one) => readAddedItem(one, clock, slots))];
}

/** An item is a primitive, `[literal]`, `[slot, delta]` against an earlier item, or an object, which gets a new slot. */
function readAddedItem(one: Value, clock: Clock, slots: Slots): Value {
  if (one === null || typeof one !== 'object') return one;
  if (Array.isArray(one)) {
    if (one.length === 1) return readLiteral(one[0] as Value, clock);
    const [slot, delta] = one as [number, Value];
    slots[slot] = applyToValue(slots[slot] as Value, delta, clock, slots);
    return slots[slot] as Value;
  }
  const value = readLiteral(one, clock);
  slots.push(value);
  return value;
}

function readLiteral(value: Value, clock: Clock): Value {
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map((one) => readLiteral(one, clock));
  const fields: Fields = {};
  for (const [name, one] of Object.entries(value))
    fields[name] = absoluteTime(name, one, clock) ?? readLiteral(one, clock);
  return fields;
}

function absoluteTime(name: string, value: Value, { names, now }: Clock): number | undefined {
  return typeof value === 'number' && names.includes(name) ? now + value : undefined;
}
