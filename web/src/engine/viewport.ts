// Which part of the cluster the page asks the engine for.

/** The part of the board to read, so that the cost depends on the screen and not on the cluster. */
export interface Viewport {
  /** How many of the newest records to return for each replica of a partition in `open`. */
  records: number;
  /** Up to this many partitions, all are returned. Above it, only the topics and the visible rows. */
  whole: number;
  /** The first visible row and the number of rows, counted over the partitions of unfolded topics. */
  first: number;
  count: number;
  /** Partitions whose logs are shown, wherever their rows are. */
  open: readonly string[];
  /** Topics that are expanded to show their partitions. */
  unfolded: readonly string[];
  /** Only partitions whose name contains this. No topic is folded during a search. */
  find: string;
  /** Only partitions that lack a leader or a member of the ISR. */
  troubled: boolean;
  /** Include heartbeats and empty fetches. */
  idle: boolean;
  /** How many fields of each message to return. */
  fields: number;
  /** The selected message or parked request. It is returned with all fields, even if idle. */
  message: string | null;
}

/** The cheapest request: for callers that only need to seek, or as a base to extend. */
export const emptyViewport: Viewport = {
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
