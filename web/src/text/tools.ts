// Which of Kafka's tools the console runs. Their words come with its panel; this is what the page itself has to know.

/**
 * The console's views, named by the story lines that print them. `typed` is the terminal's transcript; `ran` lists all
 * administrators' requests of the run.
 */
export const tools = [
  'typed',
  'describe',
  'get-offsets',
  'reassign list',
  'reassign verify',
  'reassign generate',
  'producer',
  'consumer',
  'ran',
] as const;

export type Tool = (typeof tools)[number];
