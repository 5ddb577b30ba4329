// An entity is anything in the cluster that the user can select and inspect. A `node` is a process's name in a story,
// such as c1.

export type Entity =
  | { kind: 'broker'; id: number }
  | { kind: 'controller'; node: string }
  | { kind: 'replica'; partition: string; broker: number }
  | { kind: 'record'; partition: string; broker: number; offset: number }
  | { kind: 'message'; key: string }
  /** A request that a broker holds until it can answer. */
  | { kind: 'parked'; key: string }
  | { kind: 'producer'; node: string }
  | { kind: 'consumer'; node: string }
  | { kind: 'group'; name: string }
  | { kind: 'partition'; name: string }
  /** The connection between two processes. If `to` is null, all connections of `from`. */
  | { kind: 'connection'; from: string; to: string | null };

export function sameEntity(a: Entity | null, b: Entity | null): boolean {
  if (a === null || b === null) return a === b;
  return Object.entries(a).every(([field, value]) => Reflect.get(b, field) === value);
}
