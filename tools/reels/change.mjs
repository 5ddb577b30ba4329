// Encodes the difference between two values so that it gzips well. web/src/engine/change.ts decodes it.
//
// An object becomes its changed fields, each encoded in turn, or `[value]` if its shape changed. An array of unchanged
// length becomes its changed indexes, `{ "3": change }`; any other `[[removed indexes], ...added items]`.
//
// An added item is `[slot, change]`, relative to the last item in that slot, or else literal, and then takes the next
// slot. An added array is `[array]`.
//
// A number under one of `clock.names` is relative to `clock.now`. Everything else is literal.

/** Items added to arrays, grouped by similarity, so that the next similar item can be stored as a difference. */
export class Slots {
  #slots = new Map();

  /** The slot of the last thing like this one; none when there is none. */
  last(value) {
    return this.#slots.get(likeness(value));
  }

  /** Stores an item in the slot of the last similar one, or in a new slot. Nested items are stored first. */
  put(value) {
    this.#slots.set(likeness(value), { slot: this.last(value)?.slot ?? this.#slots.size, value });
  }
}

const likeness = (value) => JSON.stringify([Object.keys(value), value.kind, value.from, value.to, value.api]);
const isObject = (value) => value !== null && typeof value === 'object' && !Array.isArray(value);

/** Deep equality of JSON values, with fields in the same order. */
function same(a, b) {
  if (a === b) return true;
  if (a === null || b === null || typeof a !== 'object' || typeof b !== 'object') return false;
  if (Array.isArray(a)) return Array.isArray(b) && a.length === b.length && a.every((item, i) => same(item, b[i]));
  const [names, others] = [Object.keys(a), Object.keys(b)];
  if (Array.isArray(b) || names.length !== others.length) return false;
  return names.every((name, i) => name === others[i] && same(a[name], b[name]));
}

export function change(before, now, clock, slots) {
  if (Array.isArray(before) && Array.isArray(now)) return changeOfArray(before, now, clock, slots);
  if (!isObject(before)) return written(now, clock);
  if (!isObject(now)) return now === null || typeof now !== 'object' ? now : [written(now, clock)];
  if (!same(Object.keys(before), Object.keys(now)) || before.kind !== now.kind) return [written(now, clock)];
  const changed = Object.keys(now).filter((name) => !same(before[name], now[name]));
  return Object.fromEntries(
    changed.map((name) => [name, timed(name, now[name], clock) ?? change(before[name], now[name], clock, slots)]),
  );
}

function changeOfArray(before, now, clock, slots) {
  if (
    before.length === now.length &&
    now.every((value, place) => !isObject(value) || value.key === before[place].key)
  ) {
    const places = now.map((_, place) => place).filter((place) => !same(before[place], now[place]));
    return Object.fromEntries(places.map((place) => [place, change(before[place], now[place], clock, slots)]));
  }
  const went = [];
  let kept = 0;
  before.forEach((value, place) => {
    if (same(value, now[kept])) kept += 1;
    else went.push(place);
  });
  return [went, ...now.slice(kept).map((value) => came(value, clock, slots))];
}

function came(value, clock, slots) {
  if (Array.isArray(value)) return [written(value, clock)];
  if (!isObject(value)) return value;
  const last = slots.last(value);
  const brief = last === undefined ? written(value, clock) : [last.slot, change(last.value, value, clock, slots)];
  slots.put(value);
  return brief;
}

function written(value, clock) {
  if (Array.isArray(value)) return value.map((one) => written(one, clock));
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name, timed(name, field, clock) ?? written(field, clock)]),
  );
}

function timed(name, value, { names, now }) {
  return typeof value === 'number' && names.includes(name) ? value - now : undefined;
}
