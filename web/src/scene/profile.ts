// How a figure's stage differs from the page's. A figure stands in an article: it is low, has a clock of its own, and
// leaves out what a sentence beside it would not explain. Sizes are in em.

const PAGE = {
  /** The stage takes the height that it is given, and fits its font size to that. A figure chooses its height. */
  fillsHeight: true,
  /** The lines for a partition's name, its ISR and the water's label are kept even while they are empty. */
  keepsEmptyLines: true,
  /** It uses terms and short names, such as `b1`, that no caption has introduced. */
  assumesTerms: true,
  /** It accounts for everything: the tally, metrics, the records of the set-up, and counts of what is left out. */
  isComplete: true,
  /** It has room for bars, for the ISR on the controller's card, and for a quorum as its centre. */
  hasDetail: true,
  /** It says who can lead next, and which writes the minimum ISR stops. */
  hasOutlook: true,
  /** It says how much time has passed, and how long a write took. */
  tellsTime: true,
  /** What the page lets one inspect is spelt out instead: heartbeats, the way of each message, and the two lags. */
  spellsOut: false,
  /** Cards stand on both sides of the brokers, and are as large as their content needs. */
  hasRoomyCards: true,
  /** From this width on, the cards stand beside the brokers. */
  minWideWidth: 64,
  /** A narrower stage needs the width of the arrows' margins for its log. */
  minWidthForMargins: 22,
  inlineHeaderWidth: 12,
  minStackedRowHeight: 4.2,
  tapeRowHeight: 6.4,
  /** A producer's share of a line of cards. */
  producerShare: 1,
};

export const FIGURE: typeof PAGE = {
  fillsHeight: false,
  keepsEmptyLines: false,
  assumesTerms: false,
  isComplete: false,
  hasDetail: false,
  hasOutlook: false,
  tellsTime: false,
  spellsOut: true,
  hasRoomyCards: false,
  minWideWidth: 46,
  minWidthForMargins: 0,
  inlineHeaderWidth: 9.5,
  minStackedRowHeight: 4,
  tapeRowHeight: 3.4,
  // Its one line must hold a result such as "written, but lost".
  producerShare: 1.5,
};

export const profileOf = ({ isFigure }: { isFigure?: boolean }): typeof PAGE => (isFigure ? FIGURE : PAGE);
