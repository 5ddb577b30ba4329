// The cheapest request for a board: for callers that only need to seek, or as a base to extend.

import type { Seen } from './engine';

export const nothingSeen: Seen = {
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
