// Formats values for people: rounded durations, offset ranges, lists, and process names.

/** 450 µs · 1.2 ms · 31.2 s · 4 min 12 s */
export function formatDuration(micros: number): string {
  const parts = durationParts(micros);
  if (parts.unit !== 'minutes') return `${parts.value} ${symbols[parts.unit]}`;
  return parts.seconds === 0 ? `${parts.minutes} min` : `${parts.minutes} min ${parts.seconds} s`;
}

const symbols = { microseconds: 'µs', milliseconds: 'ms', seconds: 's' };

export function durationParts(
  micros: number,
): { unit: keyof typeof symbols; value: string } | { unit: 'minutes'; minutes: number; seconds: number } {
  const absoluteMicros = Math.abs(micros);
  if (absoluteMicros < 1000) return { unit: 'microseconds', value: String(Math.round(absoluteMicros)) };
  // The unit changes at 1 s and at 2 min. Both limits are slightly lower, to allow for rounding.
  if (absoluteMicros < 999_950) return { unit: 'milliseconds', value: roundedText(absoluteMicros / 1000) };
  if (absoluteMicros < 119_950_000) return { unit: 'seconds', value: roundedText(absoluteMicros / 1_000_000) };
  const seconds = Math.round(absoluteMicros / 1_000_000);
  return { unit: 'minutes', minutes: Math.floor(seconds / 60), seconds: seconds % 60 };
}

/** At most three digits: one decimal below 100 (31.2), and a whole number from 100 on (450). */
function roundedText(value: number): string {
  if (value >= 99.95) return String(Math.round(value));
  return String(Math.round(value * 10) / 10);
}

/** A time in seconds with three decimals, such as 0.006 or 12.500. */
export function formatSeconds(micros: number): string {
  return (micros / 1_000_000).toFixed(3);
}

export const withThousandsSeparators = (count: number): string => count.toLocaleString('en' as const);

export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** offset 42 · offsets 42–44 */
export function offsetRange(base: number, count: number): string {
  return count === 1 ? `offset ${base}` : `offsets ${base}–${base + count - 1}`;
}

/** Lists broker ids as "1, 2, 3", or "none" if there are none. */
export function idList(ids: readonly number[]): string {
  return ids.length === 0 ? 'none' : ids.join(', ');
}

/** b1 → broker 1, c1 → controller 1; a client keeps its name. */
export function nodeName(node: string): string {
  const [, letter, number] = node.match(/^([bc])(\d+)$/) ?? [];
  if (letter === undefined) return node;
  return `${letter === 'b' ? 'broker' : 'controller'} ${number}`;
}

/** one · one and two · one, two and three */
export function joinWithAnd(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
}

export function sentenceCase(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
