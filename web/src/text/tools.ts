// The list of tools in the console. Their other texts load with its panel.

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
  'groups describe',
  'kafka-transactions list',
  'describe-quorum',
  'producer',
  'consumer',
  'ran',
] as const;

export type Tool = (typeof tools)[number];
