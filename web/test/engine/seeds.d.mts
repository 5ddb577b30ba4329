/** Throws if the variable is unreadable, or its range empty. A plain count starts at `first`, by default 1. */
export function chosenSeeds(variable: string, usualCount: number, options?: { first?: number }): number[];

/** For a test whose cases come from one sequence, so that it can't start at a later one. */
export function chosenCount(variable: string, usualCount: number): number;
