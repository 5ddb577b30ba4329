// The frame of a figure: a moment of a run on a stage that is compact and has nothing to select or press.

import { captionStop } from '../../src/engine/timeline';
import { initialState } from '../../src/model/store/state';
import { calloutOfStory } from '../../src/model/subjects/callout';
import { fixedPictureOf } from '../../src/model/subjects/picture';
import type { Frame } from '../../src/scene/frame';
import type { Caption } from '../../types/view';

type FigureMoment = Pick<Frame, 'words' | 'board' | 'timeline'> &
  Partial<Pick<Frame, 'time' | 'recentEvents' | 'skipsWait'>> & { caption?: Caption | null };

export function figureFrame({ words, board, timeline, caption = null, ...rest }: FigureMoment): Frame {
  const { selected, alsoSelected, openPartition, internals, idleMessages, diskLayer, hasTakenOver } = initialState;
  return {
    ...{ selected, alsoSelected, openPartition, internals, idleMessages, diskLayer, hasTakenOver },
    words: words.withClients(timeline.clients),
    board,
    timeline,
    caption,
    focus: caption?.focus ?? [],
    callout: caption && captionStop(caption).position === board.position ? calloutOfStory(board, caption.focus) : null,
    picture: fixedPictureOf({ board, caption, focus: caption?.focus ?? [] }),
    time: board.time,
    recentEvents: [],
    skipsWait: false,
    acks: 'all',
    canAct: false,
    isFreePlay: false,
    // A message moves only as far as the reader drags it.
    reducedMotion: false,
    animates: false,
    isFigure: true,
    ...rest,
  };
}
