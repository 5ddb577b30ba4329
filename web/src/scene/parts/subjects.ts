// Looks up what the caption (the text that explains the picture) is about: its subjects. The stage highlights them, and
// draws some only then. The story language calls a subject a sign if it is a kind of element, such as `epochs` or
// `racks` (docs/reference/story-language.md).

import type { Detail } from '../../../types/explain';
import type { LayerName, RackView, SignName, Subjects, Term } from '../../../types/view';
import type { Frame } from '../frame';
import { hasFreePlayNotes, modeOf } from '../mode';
import { profileOf } from '../profile';

export const isCaptionAbout = ({ caption }: Frame, sign: SignName) => caption?.subjects.signs.includes(sign) ?? false;

/**
 * Whether any caption of the run is about this sign. Used for elements that would change the layout if they came and
 * went.
 */
export const isAnyCaptionAbout = ({ timeline }: Frame, sign: SignName): boolean =>
  timeline.captions.some(({ subjects }) => subjects.signs.includes(sign));

const usesTerm = (frame: Frame, term: Term): boolean =>
  modeOf(frame).followsCaptions && (frame.caption?.subjects.terms?.includes(term) ?? false);

/** A figure speaks of something only if its captions do. */
const knowsTerm = (frame: Frame, term: Term): boolean =>
  profileOf(frame).assumesTerms || frame.timeline.captions.some(({ subjects }) => subjects.terms?.includes(term));

/** The names of the records that a story's caption speaks of. */
export const recordsInCaption = (frame: Frame): string[] =>
  modeOf(frame).followsCaptions ? (frame.caption?.subjects.records ?? []) : [];

/** Whether a layer that the stage usually has is drawn. A story's `draw` line may leave it out. */
export const isLayerDrawn = ({ board: { layers }, internals }: Frame, layer: LayerName): boolean =>
  layers === undefined || internals || layers.includes(layer) || layers.includes('all');

/** Whether a layer that the stage usually lacks is drawn: the caption is about it, or a `draw` line names it. */
export const isLayerRequested = (frame: Frame, layer: LayerName & SignName): boolean =>
  frame.board.layers?.includes(layer) || (isCaptionAbout(frame, layer) && isLayerDrawn(frame, 'all'));

type Captioned = Pick<Frame, 'caption' | 'focus'>;

/** The processes that the caption highlights, by their node names such as `b1`. */
export const highlightedProcesses = ({ caption, focus }: Captioned): string[] =>
  focus.concat(caption?.subjects.processes ?? []);

export const captionHighlights = (frame: Frame, node: string): boolean => highlightedProcesses(frame).includes(node);

/** The processes that the caption highlights, and then those that it only mentions. */
export const processesInCaption = (frame: Captioned): string[] =>
  highlightedProcesses(frame).concat(frame.caption?.subjects.mentioned ?? []);

const DETAILS: Record<Detail, (frame: Frame) => boolean> = {
  'free-play': hasFreePlayNotes,
  internals: (frame) => frame.internals,
  forecasts: (frame) => !frame.hidesForecasts,
  followers: (frame) => isLayerDrawn(frame, 'followers'),
  fetches: (frame) => isLayerDrawn(frame, 'fetches'),
  'high-watermark': (frame) => isLayerDrawn(frame, 'high-watermark'),
  isr: (frame) => isLayerDrawn(frame, 'isr'),
  epochs: (frame) => isLayerRequested(frame, 'epochs'),
  disks: (frame) => frame.diskLayer || isLayerRequested(frame, 'disks'),
  // A caption that speaks of the session needs its bar, and the question beside it is about something else.
  sessions: (frame) => isLayerDrawn(frame, 'controller') && (!frame.hidesForecasts || usesTerm(frame, 'session')),
  'knows-controller': (frame) => profileOf(frame).assumesTerms || isLayerDrawn(frame, 'controller'),
  'knows-epochs': (frame) => profileOf(frame).assumesTerms || isLayerRequested(frame, 'epochs'),
  // Nothing in free play's picture would explain the term.
  'knows-elr': (frame) => (modeOf(frame).isForNewcomers ? frame.internals : knowsTerm(frame, 'elr')),
  'knows-acks': (frame) => knowsTerm(frame, 'acks'),
  'knows-delays': (frame) => profileOf(frame).assumesTerms || isLayerDrawn(frame, 'fetches'),
  'about-followers': (frame) => isCaptionAbout(frame, 'followers'),
  'about-high-watermark': (frame) => isCaptionAbout(frame, 'high-watermark'),
  'about-preferred': (frame) => isCaptionAbout(frame, 'preferred'),
  'about-racks': (frame) => isCaptionAbout(frame, 'racks'),
  // In free play an offset is saved on purpose, to watch it fall behind.
  'about-saved-offsets': (frame) => !modeOf(frame).followsCaptions || isCaptionAbout(frame, 'saved-offsets'),
  'about-sequences': (frame) => isCaptionAbout(frame, 'sequences'),
  'about-acks': (frame) => usesTerm(frame, 'acks'),
  'about-min-isr': (frame) => usesTerm(frame, 'min-isr'),
  'ever-about-saved-offsets': (frame) => isAnyCaptionAbout(frame, 'saved-offsets'),
  'ever-about-generation': (frame) => isAnyCaptionAbout(frame, 'generation'),
};

/** Whether the frame shows a detail on which one of the engine's notes depends. */
export const isShown = (frame: Frame, detail: Detail): boolean => DETAILS[detail](frame);

/**
 * The racks to draw. Racks of one broker each are hidden in a run with captions, unless the caption or an act is about
 * racks.
 */
export function racksOnStage(frame: Frame): RackView[] {
  const { racks = [] } = frame.board;
  const { captions, acts } = frame.timeline;
  const isAboutRacks = () => isCaptionAbout(frame, 'racks') || acts.some(({ namesRack }) => namesRack);
  return racks.some(({ brokers }) => brokers.length > 1 || captions.length === 0 || isAboutRacks()) ? racks : [];
}

/** Whether the frame has racks, a network split, a limit on bandwidth or disk space, several disks or compaction. */
export function needsResources(frame: Frame): boolean {
  if (frame.picture === 'tape') return false;
  const { brokers, partitions } = frame.board;
  const hasLimit = brokers.some(({ hasLimits }) => hasLimits);
  const hasStorage = partitions.some(({ replicas }) => replicas.some(({ storage }) => storage));
  return hasLimit || hasStorage || frame.board.splits !== undefined || racksOnStage(frame).length > 0;
}

const FREE_PLAY_CONSUMER = 'consumer';
/** The consumers whose positions are marked. That of free play follows the high watermark, and has only its card. */
export function markedConsumers(frame: Frame): string[] {
  const nodes = isLayerDrawn(frame, 'consumer') ? frame.board.consumers.map(({ node }) => node) : [];
  return modeOf(frame).isForNewcomers ? nodes.filter((node) => node !== FREE_PLAY_CONSUMER) : nodes;
}

const isAboutLags = ({ signs }: Subjects) => signs.includes('consumer') && signs.includes('followers');

/** Whether a line below the logs is kept for the replication lag. */
export const hasLagLine = (frame: Frame): boolean =>
  profileOf(frame).spellsOut
    ? frame.board.layers?.includes('consumer') === true && isAnyCaptionAbout(frame, 'followers')
    : frame.timeline.captions.some(({ subjects }) => isAboutLags(subjects));

/** A figure has the two lags throughout, and the page only while the caption is about them. */
export const drawsLags = (frame: Frame): boolean =>
  hasLagLine(frame) && (profileOf(frame).spellsOut || (!!frame.caption && isAboutLags(frame.caption.subjects)));
