// A viewport says which part of the cluster's state the page asks the engine for, so that the cost depends on the
// screen and not on the size of the cluster.

export type Viewport = Readonly<typeof emptyViewport>;

/**
 * The cheapest request: for callers that only move to a position, or as a base to extend. The engine reads these field
 * names.
 */
export const emptyViewport = {
  /** The partitions whose logs are shown. They are always returned. */
  open: [] as readonly string[],
  /** How many of the newest records to return for each replica of a partition in `open`. */
  records: 0,
  /**
   * A cluster with at most this many partitions is returned whole. A larger one gives its topics and one page of
   * partitions.
   */
  paginationThreshold: 0,
  /** That page: the index of its first partition and its length, counted over the partitions of `expandedTopics`. */
  pageStart: 0,
  pageSize: 0,
  expandedTopics: [] as readonly string[],
  /** A filter: only partitions whose name contains this text. While it is set, all topics count as expanded. */
  nameFilter: '',
  /** A filter: only partitions that have no leader, or a replica outside the ISR. */
  unhealthyOnly: false,
  /** Whether to include idle messages: heartbeats and empty fetches. */
  idle: false,
  /** How many fields of each message to return. */
  fields: 0,
  /** The key of the selected message or waiting request. It is returned with all fields, even if it is idle. */
  selectedMessage: null as string | null,
};
