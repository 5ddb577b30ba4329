// Reads a time as the element's attribute `at` has it.

/** The µs of a time such as `450us`, `60ms` or `3.2s`. NaN for any other text. */
export function parseMicros(text: string): number {
  const [, number, unit = ''] = text.match(/^(\d+(?:\.\d+)?)(µs|us|ms|s)$/) ?? [];
  return Number(number) * ({ ms: 1_000, s: 1_000_000 }[unit] ?? 1);
}
