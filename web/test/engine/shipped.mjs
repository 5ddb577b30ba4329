// The engine as it is shipped, optimised module included, started in Node.

export { startEngine } from '../../../tools/build/engine_in_node.mjs';

/** Reads as little of the board as possible, for callers that only need a position. */
export const emptyViewport = {
  records: 0,
  paginationThreshold: 0,
  pageStart: 0,
  pageSize: 0,
  openPartitions: [],
  expandedTopics: [],
  nameFilter: '',
  unhealthyOnly: false,
  routineMessages: false,
  maxFields: 0,
  selectedMessage: null,
};
