// @ts-check
// What to ask the engine for to get all of a shipped story's board.

/** More records, partitions and fields than any shipped story has. */
const ALL = 1_000;

/**
 * @param {readonly string[]} open The partitions whose records are wanted.
 * @returns {import('../../web/src/engine/viewport').Viewport}
 */
export function wholeBoard(open) {
  return {
    records: ALL,
    whole: ALL,
    first: 0,
    count: 0,
    open,
    unfolded: [],
    find: '',
    troubled: false,
    idle: true,
    fields: ALL,
    message: null,
  };
}
