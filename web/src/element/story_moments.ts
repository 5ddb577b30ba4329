// Chooses the moments of a story for which an embed's stage reserves its height.

import { captionStop } from '../engine/timeline';
import { captionAt, focusAt } from '../model/playback/grouping';
import type { Store } from '../model/store/store';
import { MAX_STAGE_PARTITIONS, pictureOf } from '../model/subjects/picture';
import type { OtherMoment } from '../render/stage/held_height';
import { viewportOf } from '../scene/frame';

/** Each costs a board and a plan, before the first picture. A story with more gets an even sample. */
const MAX_MOMENTS = 24;
const RECORDS_PER_LOG = 8;

/** Where *Next* stops, and where the story ends. Free play's cards keep their sizes, so it needs none. */
export function storyMoments(store: Store): OtherMoment[] {
  const moments = store.readForDock((run, shownRun) => {
    const { timeline, end, groups, isFreePlay } = shownRun;
    if (isFreePlay) return [];
    const stops = timeline.captions.length > 0 ? timeline.captions.map(captionStop) : groups.map(({ place }) => place);
    const stride = Math.ceil(stops.length / MAX_MOMENTS);
    return [...stops.filter((_, index) => index % stride === 0), end].map(({ position }) => {
      const focus = focusAt(timeline, position);
      // The engine describes only the logs that are asked for, and their notes may need taller rows.
      const open = [...focus, ...timeline.partitions.slice(0, MAX_STAGE_PARTITIONS)];
      const logs = open.filter((name) => timeline.partitions.includes(name));
      const board = run.frames.board(position, viewportOf({ selected: null }, logs, RECORDS_PER_LOG));
      const moment = {
        board,
        time: board.time,
        caption: captionAt(timeline, position),
        focus,
      };
      return { ...moment, picture: pictureOf({ ...store.state, shownRun: { ...shownRun, ...moment } }) };
    });
  });
  return moments ?? [];
}
