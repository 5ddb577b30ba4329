// After an act of the user, the engine narrates what the act has led to. The narration is the caption. A story without
// captions is narrated in the same way.

import type { HeadlineRecord, NarratedCaption, Narration, Sentence } from '../../../types/explain';
import type { ActView } from '../../../types/view';
import { firstIndexWhere } from '../../engine/sorted';
import type { Timeline } from '../../engine/timeline';
import type { Words } from '../../text/words';
import { isSendingSteadily } from '../playback/free_play';
import { countUpTo, userActSinceCaption } from '../playback/grouping';
import type { Pace } from '../playback/pacing';
import type { ShownCaption, ShownRun } from '../store/state';

/** The act whose narration is the caption at a position, if any. */
export function narratedAct(timeline: Timeline, position: number): ActView | null {
  if (timeline.captions.length > 0) return userActSinceCaption(timeline, position);
  return timeline.acts.findLast((act) => act.position <= position) ?? null;
}

/** Nobody can read a caption that changes more often, in playback time. */
const PASSING_NARRATION_MS = 500;

export type NarratedFrame = Pick<ShownRun, 'timeline' | 'groups' | 'board' | 'position' | 'wallMs'>;

/** What moves the run: playback at one of the two paces, or a drag on the timeline. */
export type Movement = Pace['kind'] | 'drag';

/** A narration is read again when this changes. Null if it is read at every position. */
function narrationKey({ timeline, groups, board, position, wallMs }: NarratedFrame, movement: Movement): string | null {
  // That of steady sending is about the cluster, which changes at the timeline's moments.
  if (isSendingSteadily(board))
    return `${countUpTo(timeline.moments, position)} ${Math.floor(wallMs / PASSING_NARRATION_MS)}`;
  // Event pace waits for each caption to be read.
  if (movement === 'event') return null;
  // A drag may rest anywhere, so it follows each group of moments.
  const groupCount = movement === 'drag' ? firstIndexWhere(groups, ({ place }) => place.position > position) : 0;
  return `${narratedAct(timeline, position)?.position} ${groupCount} ${Math.floor(wallMs / PASSING_NARRATION_MS)}`;
}

/** Whether a frame may keep the narration of the one before. It is read anew when the movement ends. */
export function mayKeepNarration(before: ShownRun, now: NarratedFrame, movement: Movement): boolean {
  // The caption's count of lost records must be the one beside it.
  if (before.board.tally?.states.lost !== now.board.tally?.states.lost && !before.narration?.isLossOngoing)
    return false;
  const key = narrationKey(now, movement);
  return key !== null && before.timeline === now.timeline && key === narrationKey(before, movement);
}

/** During playback, the caption leaves out the details that pass too quickly to be read. */
export const captionToShow = ({ caption, whilePlaying }: Narration, isPlaying: boolean): NarratedCaption =>
  (isPlaying && whilePlaying) || caption;

export function captionOf(words: Words, narration: Narration, isPlaying: boolean): ShownCaption {
  const { headline, text, shortText = [], subject } = captionToShow(narration, isPlaying);
  const sentences = text.map(words.say);
  return {
    headline: joined(words, headline),
    text: sentences.join(' '),
    subjects: narration.subjects,
    sentences,
    shortText: joined(words, shortText),
    chip: subject?.record && chipOf(words, headline, subject.record),
  };
}

const joined = (words: Words, sentences: Sentence[]) => sentences.map(words.say).join(' ');

/** A character for private use, which no language has. */
const MARK = '\uf8f0';

/** The sentence with marks around a record's name. A reel has only its text, in which the name is a word of its own. */
function withMarkedName(words: Words, sentence: Sentence, name: string): string {
  const marked = MARK + name + MARK;
  if (typeof sentence === 'string')
    return words.say(sentence).replace(/\w+/g, (word) => (word === name ? marked : word));
  return words.say(sentence.args?.name === name ? { ...sentence, args: { ...sentence.args, name: marked } } : sentence);
}

/** Finds a record's name in any language: the headline is worded again, with marks around the argument that has it. */
function chipOf(words: Words, headline: Sentence[], { name, state }: HeadlineRecord): ShownCaption['chip'] {
  const marked = headline.map((sentence) => withMarkedName(words, sentence, name));
  const parts = marked.join(' ').split(MARK);
  const [before = '', own] = parts;
  if (own !== name || parts.join('') !== joined(words, headline)) return undefined;
  return { start: before.length, end: before.length + name.length, state };
}
