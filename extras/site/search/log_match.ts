// Recognises a pasted line of a log. Word by word it would match any page about partitions or errors, so this compares
// pairs of neighbouring words with those of the lines that the pages quote.

/** A line that a page quotes: its texts without the parts that vary. */
export type KnownLine = string[];

/** A line is recognised by this many of its pairs, or by all of them if it has fewer. */
const MIN_PAIRS = 3;
/** What marks a paste from a log: brackets, quotes, a time, or the kind of error before a colon. */
const PASTED = /[[|"“]|\d:\d|(?:Exception|Error|Local|Broker):/;
/**
 * A typed sentence can share a phrase with a line, such as "brokers are down". The pairs must then be this share of the
 * sentence, or of a longer line.
 */
const MIN_PAIR_SHARE = 0.6;
/** A page whose line matches less than this share of the best one only has a phrase in common with the paste. */
const MIN_SCORE_SHARE = 0.6;

/** A number or a time stamp is no word. An error's name is one. */
function pairsOf(text: string): string[] {
  const words = text.toLowerCase().match(/[a-z][a-z_]*/g) ?? [];
  return words.slice(1).map((word, index) => `${words[index]} ${word}`);
}

/** Returns the function that finds the pages whose lines are in a text, the closest first. */
export function logMatcher<Page extends { lines?: KnownLine[] }>(pages: Page[]): (text: string) => Page[] {
  const lines = pages.flatMap((page) =>
    (page.lines ?? []).map((texts) => ({ page, pairs: [...new Set(texts.flatMap(pairsOf))] })),
  );
  const counts = new Map<string, number>();
  for (const pair of lines.flatMap(({ pairs }) => pairs)) counts.set(pair, (counts.get(pair) ?? 0) + 1);
  return (text) => {
    const pasted = new Set(pairsOf(text));
    const isTyped = !PASTED.test(text);
    const matches = lines.flatMap(({ page, pairs }) => {
      const shared = pairs.filter((pair) => pasted.has(pair));
      if (shared.length < Math.max(2, Math.min(MIN_PAIRS, pairs.length))) return [];
      const whole = pairs.length > MIN_PAIRS ? Math.min(pasted.size, pairs.length) : pasted.size;
      if (isTyped && shared.length < MIN_PAIR_SHARE * whole) return [];
      // A pair that few lines have says more, and so does a line that is there in full.
      const rarity = shared.reduce((sum, pair) => sum + 1 / (counts.get(pair) ?? 1), 0);
      return { page, score: rarity * Math.sqrt(shared.length / pairs.length) };
    });
    matches.sort((a, b) => b.score - a.score);
    const minScore = (matches[0]?.score ?? 0) * MIN_SCORE_SHARE;
    return [...new Set(matches.filter(({ score }) => score >= minScore).map(({ page }) => page))];
  };
}
