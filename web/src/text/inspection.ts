// The form in which the inspector shows a thing.

export interface Fact {
  name: string;
  value: string;
  meaning: string;
}

export interface Inspection {
  title: string;
  /** What it is, and what it is not. */
  notes: readonly string[];
  facts: readonly Fact[];
  /** Facts that belong together under a heading of their own, such as those of one partition in a message. */
  parts: readonly { title: string; facts: readonly Fact[] }[];
}

export const fact = (name: string, value: string | number | boolean, meaning: string): Fact => ({
  name,
  value: String(value),
  meaning,
});
