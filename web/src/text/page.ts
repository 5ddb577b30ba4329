// Titles of stories.

/** Restores case and punctuation in a title that the engine derived from a file name. */
export function storyTitle(title: string): string {
  return title
    .replace(/\b(?:isr|elr)\b/gi, (name) => name.toUpperCase())
    .replace('in sync replica', 'in-sync replica')
    .replace('Acks 0 1 and all', 'acks=0, 1 and all')
    .replace(/^Acks (?=\d)/, 'acks=');
}
