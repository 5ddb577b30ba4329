// @ts-check
// The seeds that an environment variable chooses for a test. crates/seeds.rs reads the same spellings.

/** @param {string} text @param {number} first @returns {[start: number, end: number]} Empty if it is unreadable. */
function parseRange(text, first) {
  if (/^\d+$/.test(text)) return [first, first + Number(text)];
  const [, start = 0, separator, end = 0] = text.match(/^(\d+)(-|\.\.)(\d+)$/) ?? [];
  return [Number(start), Number(end) + (separator === '-' ? 1 : 0)];
}

/** @param {string} variable @param {number} usualCount */
export function chosenSeeds(variable, usualCount, { first = 1 } = {}) {
  const text = process.env[variable] ?? `${usualCount}`;
  const [start, end] = parseRange(text, first);
  if (start < end) return Array.from({ length: end - start }, (_, index) => start + index);
  throw new Error(
    `${variable}="${text}" selects no seed. Expected a count such as 200, or a range: 17-18 includes its end, and ` +
      "17..18 doesn't.",
  );
}

/** @param {string} variable @param {number} usualCount */
export function chosenCount(variable, usualCount) {
  const text = process.env[variable] ?? `${usualCount}`;
  const [start, end] = parseRange(text, 1);
  if (start === 1 && start < end) return end - start;
  throw new Error(`${variable}="${text}" is not a count. Expected an integer of at least 1.`);
}
