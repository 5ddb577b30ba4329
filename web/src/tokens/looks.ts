// How the shapes of the stage look. The page turns these tables into CSS, and an exported picture into SVG attributes.
// Blue is data, grey a connection or a request, amber a fault or a record at risk, and red only a loss.

/**
 * A colour is the name of a token, such as `ink`, or a mix such as `accent 14% card`. `data` is a record's full
 * colour, and `record` and `mark` are calmer shades of it.
 */
export interface Look {
  fill?: string;
  stroke?: string;
  /** In px; 1 by default. */
  strokeWidth?: number;
  dashed?: boolean;
  /** Of the text. */
  colour?: string;
  bold?: boolean;
  struck?: boolean;
}

const record = { strokeWidth: 2, bold: true };

/** Lanes and requests are not data. They are neutral, and have at least 3:1 against a card. */
const LANE = 'wire 65% ink';

export const boxLooks = {
  quiet: { colour: 'quiet' },
  /** A grey that can also be read where the water lies on the tint of a replica that is out of sync. */
  muted: { colour: 'quiet 75% ink' },
  plain: { colour: 'ink' },
  strong: { colour: 'ink', bold: true },
  faded: { colour: 'quiet', bold: true },
  accent: { colour: 'accent' },
  strongAccent: { colour: 'accent', bold: true },
  fault: { colour: 'warning', bold: true },
  loss: { colour: 'error', bold: true },

  card: { fill: 'card', stroke: 'line' },
  litCard: { fill: 'card', stroke: 'accent', strokeWidth: 2 },
  downCard: { fill: 'paper', stroke: 'wire', dashed: true },
  leader: { stroke: 'ink 85% card', strokeWidth: 1.5 },
  shortOfReplicas: { stroke: 'warning', strokeWidth: 3 },
  outOfSyncRow: { stroke: 'amber', strokeWidth: 1.5 },
  outOfSyncTint: { fill: 'warning 11% transparent' },
  heldTint: { fill: 'warning 11% transparent' },
  mayLead: { stroke: 'ink', strokeWidth: 2, dashed: true },
  doubtful: { stroke: 'warning', strokeWidth: 2, dashed: true },
  rack: { fill: 'panel' },
  deadRack: { fill: 'amber 30% paper', stroke: 'warning', strokeWidth: 2.5 },
  disk: { fill: 'card', stroke: 'wire', strokeWidth: 1.5 },
  failedDisk: { fill: 'warning 10% card', stroke: 'warning', strokeWidth: 2.5 },
  deletedName: { colour: 'quiet', bold: true, struck: true },
  water: { fill: 'water 11% transparent' },
  glow: { fill: 'water 15% transparent' },
  ring: { stroke: 'ink', strokeWidth: 2 },
  button: { fill: 'card', stroke: 'wire', colour: 'ink' },

  committed: { ...record, fill: 'record', stroke: 'record', colour: 'on-record' },
  uncommitted: { ...record, fill: 'card', stroke: 'data', colour: 'data' },
  atRisk: { ...record, fill: 'at-risk', stroke: 'at-risk', colour: 'on-amber' },
  unsent: { ...record, fill: 'card', stroke: 'wire', colour: 'quiet' },
  dormant: { ...record, fill: 'hatch', stroke: 'hatch', colour: 'quiet' },
  aborted: { ...record, fill: 'card', stroke: 'wire', colour: 'quiet', struck: true },
  cleaned: { fill: 'card', stroke: 'wire', strokeWidth: 1.5, colour: 'quiet', dashed: true },
  tombstone: { ...record, fill: 'ink', stroke: 'ink', colour: 'paper', struck: true },
  marker: { ...record, fill: 'card', stroke: 'ink', colour: 'ink' },
  anomalous: { ...record, fill: 'warning', stroke: 'warning', colour: 'paper' },
  diverging: { ...record, fill: 'card', stroke: 'warning', dashed: true, colour: 'warning' },
  truncated: { ...record, stroke: 'warning', dashed: true, colour: 'warning', struck: true },
  lost: { ...record, fill: 'error', stroke: 'error', colour: 'paper' },
  lostAndTruncated: { ...record, fill: 'card', stroke: 'error', dashed: true, colour: 'error', struck: true },
  refused: { ...record, fill: 'card', stroke: 'rejection', colour: 'ink' },
  fold: { fill: 'hatch', colour: 'quiet' },
  committedFold: { fill: 'record', colour: 'on-record' },
  uncommittedFold: { fill: 'card', stroke: 'accent', strokeWidth: 1.5, colour: 'accent' },
  atRiskFold: { fill: 'at-risk', colour: 'on-amber' },
  lostFold: { fill: 'error 14% card', stroke: 'error', colour: 'error' },
  divergingFold: { fill: 'card', stroke: 'warning', dashed: true, colour: 'warning' },
  hole: { strokeWidth: 2, stroke: 'warning', dashed: true, colour: 'warning', bold: true },
  slot: { stroke: 'wire', dashed: true, colour: 'quiet' },
  litSlot: { stroke: 'ink', strokeWidth: 1.5, dashed: true, colour: 'ink' },
  request: { fill: 'wire 14% card', stroke: LANE, strokeWidth: 1.5, colour: 'ink' },
  stressed: { fill: 'ink', colour: 'paper', bold: true },
  waitingCallout: { fill: 'accent', colour: 'on-accent', bold: true },
  rejectionCallout: { fill: 'rejection', colour: 'paper', bold: true },
  calloutError: { fill: 'rejection', colour: 'paper' },
  recordRing: { stroke: 'accent', strokeWidth: 2 },
  riskRing: { stroke: 'warning', strokeWidth: 2 },
  lossRing: { stroke: 'error', strokeWidth: 2 },
  band: { fill: 'card', stroke: 'wire', colour: 'ink' },
  otherBand: { fill: 'ink', colour: 'paper' },

  follower: { fill: 'accent 14% card', stroke: 'accent 45% card', colour: 'accent', bold: true },
  stalled: { ...record, fill: 'warning 14% card', stroke: 'warning', colour: 'warning' },
  troubleMark: { fill: 'at-risk', stroke: 'card', strokeWidth: 1.5 },

  waitingCount: { fill: 'card', stroke: 'wire', colour: 'quiet', bold: true },
  atRiskCount: { fill: 'at-risk', colour: 'on-amber', bold: true },
  lostCount: { fill: 'error', colour: 'paper', bold: true },
  lag: { fill: 'card', colour: 'warning', bold: true },
  lossLabel: { fill: 'card', colour: 'error', bold: true },
  countdown: { fill: 'card', stroke: 'warning', colour: 'warning', bold: true },
  prospect: { fill: 'card', colour: 'ink' },
  mutedLag: { fill: 'card', colour: 'quiet' },
  lagWhileDown: { fill: 'paper', colour: 'quiet' },

  smallIsr: { stroke: 'warning', strokeWidth: 2 },
  inSync: { fill: 'isr', colour: 'ink', bold: true },
  chosen: { fill: 'ink', stroke: 'ink', colour: 'paper', bold: true },
  eligible: { fill: 'card', stroke: 'ink', strokeWidth: 2, colour: 'ink', bold: true },
  outOfSync: { stroke: 'warning', dashed: true, colour: 'warning', bold: true },
  absent: { stroke: 'wire', dashed: true, colour: 'quiet' },

  lineBar: { fill: 'line' },
  laneBar: { fill: LANE },
  inkBar: { fill: 'ink' },
  accentBar: { fill: 'accent' },
  faultBar: { fill: 'warning' },
  // A gauge and a disk are filled with these, behind their text.
  gauge: { fill: 'card', stroke: 'wire' },
  accentFill: { fill: 'water 40% card' },
  inkFill: { fill: 'ink 24% card' },
  faultFill: { fill: 'amber 50% card' },
} satisfies Record<string, Look>;

export const pathLooks = {
  wire: { stroke: 'wire', strokeWidth: 1.5 },
  restingWire: { stroke: 'wire', strokeWidth: 1.5, dashed: true },
  fetchWire: { stroke: LANE, strokeWidth: 1.5 },
  restingFetchWire: { stroke: LANE, strokeWidth: 1.5, dashed: true },
  tapeFetchWire: { stroke: LANE, strokeWidth: 1.5 },
  thinFetchWire: { stroke: LANE, strokeWidth: 1.3 },
  litWire: { stroke: 'ink', strokeWidth: 2.5 },
  faultyWire: { stroke: 'warning', strokeWidth: 2, dashed: true },
  faultStroke: { stroke: 'warning', strokeWidth: 2 },
  faultDisc: { fill: 'card', stroke: 'warning', strokeWidth: 2 },
  trail: { stroke: 'wire', strokeWidth: 1.5, dashed: true },
  /** Widens the target of a thin line. */
  target: { stroke: 'transparent', strokeWidth: 16 },
  solid: { fill: 'ink' },
  faint: { fill: 'quiet' },
  hollow: { fill: 'card', stroke: 'quiet', strokeWidth: 1.5 },
  packet: { fill: 'card', stroke: 'accent', strokeWidth: 1.2 },
  requestDisc: { fill: LANE },
  disc: { fill: 'accent' },
  errorDisc: { fill: 'rejection' },
  onDisc: { stroke: 'paper', strokeWidth: 2 },

  water: boxLooks.water,
  break: { stroke: 'quiet', strokeWidth: 1.5 },
  safeMark: { fill: 'mark' },
  waitingMark: { fill: 'card', stroke: 'quiet 75% card', strokeWidth: 1.2 },
  atRiskMark: { fill: 'at-risk' },
  lostMark: { fill: 'error' },
  dormantMark: { fill: 'wire 50% hatch' },
} satisfies Record<string, Look>;

export type BoxLook = keyof typeof boxLooks;
export type PathLook = keyof typeof pathLooks;

/** The radius of a box's corners, in multiples of the stage's font size. */
export const cornerRadii = { chip: 0.35, cell: 0.6, card: 0.85, round: 9 };
/** The distance between two lines of text, in multiples of their font size. */
export const LINE_HEIGHT = 1.3;
/** In px. */
export const DASHES = '5 4';
