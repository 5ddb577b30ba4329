// Which picture shows the cluster: the stage while it has room for everything, otherwise the board, unless the person has chosen.

import type { State } from './state';

export type Picture = 'stage' | 'board';

export const MOST_PARTITIONS = 3;
export const MOST_BROKERS = 8;

export function pictureOf({ picture, shown }: State): Picture {
  if (picture !== null || shown === null) return picture ?? 'stage';
  // The time line knows the partitions that a story creates later, so the picture does not change midway.
  const fits = shown.timeline.partitions.length <= MOST_PARTITIONS && shown.board.brokers.length <= MOST_BROKERS;
  return fits || shown.live ? 'stage' : 'board';
}

export const otherPicture = (state: State): Picture => (pictureOf(state) === 'stage' ? 'board' : 'stage');
