// Confines the signs of a story's caption, such as `high-watermark`, to the partitions and followers in its focus.
// Without that, a caption about one log would stress the same thing in every other log.

import type { PartitionView, SignName } from '../../../types/view';
import type { Frame } from '../frame';
import { modeOf } from '../mode';
import { isWanted } from './selection';
import { isCaptionAbout } from './subjects';

/** Together, these two show a follower's own high watermark. */
const OF_A_FOLLOWER: readonly SignName[] = ['followers', 'high-watermark'];
const OF_A_PARTITION: readonly SignName[] = [...OF_A_FOLLOWER, 'fetches', 'isr', 'preferred', 'epochs'];

function signsOutOfFocus(frame: Frame, partition: PartitionView, broker: number | null): readonly SignName[] {
  const { focus, timeline, board } = frame;
  const namesPartitions = focus.some((name) => timeline.partitions.includes(name));
  if (namesPartitions && !isWanted(frame, partition.name)) return OF_A_PARTITION;
  const followers = board.brokers.filter(
    ({ id, node }) => focus.includes(node) && id !== partition.leader && partition.assigned.includes(id),
  );
  const isAboutOthers = followers.length > 0 && !followers.some(({ id }) => id === broker);
  return isAboutOthers && isCaptionAbout(frame, 'followers') ? OF_A_FOLLOWER : [];
}

/** The frame in which to draw one replica of a partition, or what stands for the whole partition. */
export function frameAt(frame: Frame, partition: PartitionView, broker = partition.leader): Frame {
  const { caption } = frame;
  const hidden = modeOf(frame).followsCaptions ? signsOutOfFocus(frame, partition, broker) : [];
  if (!caption || hidden.length === 0) return frame;
  const signs = caption.subjects.signs.filter((sign) => !hidden.includes(sign));
  return { ...frame, caption: { ...caption, subjects: { ...caption.subjects, signs } } };
}
