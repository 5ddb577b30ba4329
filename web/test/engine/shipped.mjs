// The engine as it is shipped, optimised module included, started in Node.

export { startEngine } from '../../../tools/engine_in_node.mjs';

/** Reads as little of the board as possible, for callers that only need a position. */
export const emptyViewport = {
  records: 0,
  whole: 0,
  first: 0,
  count: 0,
  open: [],
  unfolded: [],
  find: '',
  troubled: false,
  idle: false,
  fields: 0,
  message: null,
};
