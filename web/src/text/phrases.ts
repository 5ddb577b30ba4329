// Values that are shown by themselves, in the current language. Within a message, call the function of
// messages/en/format.ftl instead.

import { phraseWords as words } from './labels/phrase';

/** 450 µs · 1.2 ms · 31.2 s · 4 min 12 s */
export const formatDuration = (micros: number): string => words.duration({ micros });

/** offset 42 · offsets 42–44 */
export const offsetRange = (first: number, count: number): string => words.offsets({ first, count });

/** Lists broker ids as "1, 2, 3", or "none" if there are none. */
export const idList = (items: readonly number[]): string => words.list({ items });

/** b1 → broker 1, c1 → controller 1; a client keeps its name. */
export const nodeName = (node: string): string => words.nodes({ names: node });

/** A panel's title: "Broker 1", or "Broker 1, broker 2 and broker 3". User-given names keep their case. */
export const nodeTitle = (names: string | readonly string[]): string => words.capitalNodes({ names });

/** one · one and two · one, two and three */
export const joinWithAnd = (items: readonly string[]): string => words.allOf({ items });
