// The functions of messages/en/format.ftl in the current language: for labels, and for values shown by themselves.

import { messageFunctions } from './functions';
import type { Value } from './label_file';
import { formatWords } from './labels/format';
import { nodeWords } from './labels/node';
import { displayName } from './names';

export const functions = messageFunctions((id, args) =>
  (Reflect.get(nodeWords, id) ?? Reflect.get(formatWords, id))(args),
);

function textOf(value: Value): string {
  if (!Array.isArray(value)) return displayName(String(value ?? 'none'));
  return value.length === 0 ? formatWords['format-empty-list'] : value.map(textOf).join(', ');
}

/** The tag of a label's template. It prints each value as Fluent does. */
export function text(pieces: TemplateStringsArray, ...values: Value[]): string {
  return values.reduce<string>((sum, value, index) => sum + textOf(value) + pieces[index + 1], pieces[0] ?? '');
}

/** 450 µs · 1.2 ms · 31.2 s · 4 min 12 s */
export const formatDuration = functions.DURATION;

/** offset 42 · offsets 42–44 */
export const offsetRange = functions.OFFSETS;

/** Lists broker ids as "1, 2, 3", or "none" if there are none. */
export const idList = (ids: readonly number[]): string => textOf(ids);

/** b1 → broker 1, c1 → controller 1; a client keeps its name. */
export const nodeName = functions.NODE;

/** A panel's title: "Broker 1", or "Broker 1, broker 2 and broker 3". User-given names keep their case. */
export const nodeTitle = functions.CAPITAL_NODE;

/** one · one and two · one, two and three */
export const joinWithAnd = functions.AND;
