// Rounds and writes numbers in the ways that are the same in every language. `Words` has those that differ.

export function durationParts(
  micros: number,
):
  | { unit: 'microseconds' | 'milliseconds' | 'seconds'; value: string }
  | { unit: 'minutes'; minutes: number; seconds: number } {
  const absoluteMicros = Math.abs(micros);
  if (absoluteMicros < 1000) return { unit: 'microseconds', value: String(Math.round(absoluteMicros)) };
  // The unit changes at 1 s and at 2 min. Both limits are slightly lower, to allow for rounding.
  if (absoluteMicros < 999_500) return { unit: 'milliseconds', value: roundedText(absoluteMicros / 1000) };
  if (absoluteMicros < 119_950_000) return { unit: 'seconds', value: roundedText(absoluteMicros / 1_000_000) };
  const seconds = Math.round(absoluteMicros / 1_000_000);
  return { unit: 'minutes', minutes: Math.floor(seconds / 60), seconds: seconds % 60 };
}

/** From 2 s on, a duration is rounded to whole seconds. */
export const roundedMicros = (micros: number): number => (micros < 2e6 ? micros : Math.round(micros / 1e6) * 1e6);

/** At most three digits: one decimal below 100 (31.2), and a whole number from 100 on (450). */
function roundedText(value: number): string {
  if (value >= 99.95) return String(Math.round(value));
  return String(Math.round(value * 10) / 10);
}

/** A time in seconds with three decimals, such as 0.006 or 12.500. */
export function formatSeconds(micros: number): string {
  return (micros / 1_000_000).toFixed(3);
}

export const withThousandsSeparators = (count: number): string => count.toLocaleString('en');

/** Bytes with three digits, in powers of ten: 500 KB, 1.25 MB. */
export function formatBytes(bytes: number): string {
  const rounded = Number(bytes.toPrecision(3));
  // The power of 1000: 0 for bytes, up to 4 for terabytes.
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, rounded)) / 3));
  return `${Number((rounded / 1000 ** power).toPrecision(3))} ${['B', 'KB', 'MB', 'GB', 'TB'][power]}`;
}

export function sentenceCase(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
