// A tile stands for one replica. A leader's is filled and has a star. The trouble of a partition shows on its leader's
// tile, or on all of its tiles if it has no leader. The worse it is, the louder: an amber dot, a red outline, solid
// red. Constants are in em.

import type { PartitionView, ReplicaView } from '../../../types/view';
import { overviewLabels } from '../../text/labels/overview';
import type { Words } from '../../text/words';
import type { BoxLook } from '../../tokens/looks';
import type { Frame } from '../frame';
import { bottom, inflate, type Rect, right } from '../geometry';
import { byImportance, importanceOfPartition } from '../importance';
import { abbreviationsOf, describeTile, opening, SYMBOLS, type Tile } from '../parts/replica_summary';
import { healthOf, isStalled } from '../parts/summary';
import { chip, FOCUSABLE, MIN_TARGET, type Shape } from '../shape';
import type { Typography } from '../typesetting';

/** All tiles of a picture have one format. A large one has its symbol on a line of its own, and a bare one none. */
export interface TileFormat {
  width: number;
  height: number;
  kind: 'large' | 'small' | 'bare';
  gap: number;
  label(partition: PartitionView): string;
}

const LARGE = { sizes: [3.6, 3], aspect: 1.1, gap: 0.45 };
const SMALL = { heights: [2.6, 2.2, 1.5], tightHeight: 2.2, gap: 0.3, padding: 0.5 };
/** The dot on a tile's corner. */
const MARK = { size: 0.6, overhang: 0.25 };

/** From the best to the smallest. `abbreviations` is set if the format's labels have them. */
export function tileFormats(
  partitions: readonly PartitionView[],
  mostReplicas: number,
  { em, small, measure }: Typography,
) {
  const topics = [...new Set(partitions.map(({ topic }) => topic))];
  const abbreviations = abbreviationsOf(topics);
  const namings: { label: TileFormat['label']; abbreviations?: Map<string, string> }[] =
    topics.length <= 1
      ? [{ label: ({ partition }) => `${partition}` }]
      : [
          { label: ({ name }) => name },
          { label: ({ topic, partition }) => `${abbreviations.get(topic)}${partition}`, abbreviations },
        ];
  return namings.flatMap((naming) => {
    const widest = (suffix: string, size: number) =>
      Math.max(0, ...partitions.map((partition) => measure(naming.label(partition) + suffix, size, true)));
    const padding = SMALL.padding * em;
    const large = LARGE.sizes.map((size) => ({
      width: Math.max(size * em, widest('', em) + 2 * padding),
      height: LARGE.aspect * size * em,
      kind: 'large' as const,
      gap: LARGE.gap * em,
    }));
    const smaller = SMALL.heights.map((height) => ({
      width: Math.max(
        widest(SYMBOLS.leader, small) + padding + (height > SMALL.tightHeight ? padding : 0),
        measure(`+${mostReplicas}`, small),
      ),
      height: Math.max(MIN_TARGET, height * em),
      kind: 'small' as const,
      gap: SMALL.gap * em,
    }));
    const width = Math.max(MIN_TARGET, widest('', small) + padding, measure(`+${mostReplicas - 1}`, small));
    const bare = { kind: 'bare' as const, width, height: smaller.at(-1)?.height ?? MIN_TARGET, gap: SMALL.gap * em };
    return [...large, ...smaller, ...(naming === namings.at(-1) ? [bare] : [])].map((size) => ({ ...size, ...naming }));
  });
}

/** The places for tiles in a box, line by line. The lines that `count` tiles need lie at the box's bottom. */
export function slotsIn(box: Rect, { width, height, gap }: TileFormat, count: number): Rect[] {
  const lineHeight = height + gap;
  const perLine = Math.max(0, Math.floor((box.width + gap) / (width + gap)));
  const lines = Math.min(Math.floor((box.height + gap + 0.5) / lineHeight), Math.ceil(count / perLine));
  return Array.from({ length: Math.min(count, perLine * lines || 0) }, (_, index) => ({
    x: box.x + (index % perLine) * (width + gap),
    y: bottom(box) - height - (lines - 1 - Math.floor(index / perLine)) * lineHeight,
    width,
    height,
  }));
}

const isOutOfSync = ({ membership }: ReplicaView) => membership !== 'in';

/**
 * The most important first. Of equally important partitions, that in focus leads, and then replicas out of sync, and
 * leaders.
 */
export function tilesByImportance(frame: Frame, tiles: readonly Tile[], focus: string | undefined): Tile[] {
  const tieBreak = ({ partition, replica }: Tile) =>
    4 * Number(partition.name === focus) + 2 * Number(isOutOfSync(replica)) + Number(replica.isRecordedLeader);
  return byImportance(byImportance(tiles, tieBreak), ({ partition }) => importanceOfPartition(frame, partition.name));
}

function appearanceOf({ partition, replica }: Tile): { look: BoxLook; symbol: string } {
  const health = healthOf(partition);
  const { roleStatus, isRecordedLeader, inElr, divergesAt } = replica;
  const eligible = inElr ? SYMBOLS.eligible : '';
  if (roleStatus === 'believes-to-lead') return { look: 'anomalous', symbol: SYMBOLS.believes };
  if (health === 'noLeader') return { look: 'anomalous', symbol: eligible || SYMBOLS.noLeader };
  // All replicas show a stall, because the leader's may be down, and the partition has no other trouble yet.
  if (isStalled(partition) && health === 'healthy' && roleStatus !== 'offline')
    return { look: isRecordedLeader ? 'anomalous' : 'stalled', symbol: SYMBOLS.stalled };
  // A broker that is down keeps its star until the controller names another leader.
  if (roleStatus === 'offline') return { look: 'dormant', symbol: isRecordedLeader ? SYMBOLS.leader : eligible };
  if (roleStatus === 'leads')
    return { look: health === 'underMinIsr' ? 'stalled' : 'committed', symbol: SYMBOLS.leader };
  if (divergesAt !== null) return { look: 'diverging', symbol: SYMBOLS.diverges };
  if (isOutOfSync(replica)) return { look: 'diverging', symbol: eligible };
  return { look: 'follower', symbol: isRecordedLeader ? SYMBOLS.believes : '' };
}

export function tileShapes(words: Words, tile: Tile, rect: Rect, format: TileFormat, type: Typography): Shape[] {
  const { partition, replica } = tile;
  const { name } = partition;
  const { em, small } = type;
  const { look, symbol } = appearanceOf(tile);
  const label = format.label(partition);
  const isLarge = format.kind === 'large';
  // An empty second line keeps the labels of large tiles level.
  const text = isLarge ? `${label}\n${symbol || ' '}` : label + (format.kind === 'bare' ? '' : symbol);
  const description = describeTile(words, tile);
  const shape: Shape = {
    ...chip('tile', rect, look, text, isLarge ? em : small),
    key: name,
    corners: isLarge ? 'cell' : 'chip',
    attributes: { ...FOCUSABLE, 'aria-label': description, 'data-partition': name, 'data-role': replica.role },
    interaction: { ...opening(name), entity: { kind: 'partition', name }, tooltip: description },
  };
  // Without its symbol, a tile's trouble would show by colour alone.
  const health = healthOf(partition);
  const isMarked =
    replica.roleStatus === 'leads' ? health !== 'healthy' : format.kind === 'bare' && health === 'noLeader';
  const size = MARK.size * em;
  const overhang = MARK.overhang * em;
  const mark = { x: right(rect) - size + overhang, y: rect.y - overhang, width: size, height: size };
  return isMarked ? [shape, { part: 'badge', rect: mark, look: 'troubleMark', corners: 'round' }] : [shape];
}

/** Marks the tiles of the partition in focus. */
export function focusRing(tile: Rect): Shape {
  return { part: 'ring', rect: inflate(tile, 3), look: 'ring', corners: 'cell' };
}

/** Counts the tiles that are left out. A press opens the first of them, unless all are on other pages. */
export function moreShape(words: Words, count: number, first: string | undefined, rect: Rect, type: Typography): Shape {
  const text = `+${count}`;
  const title = overviewLabels(words).morePartitions({ count });
  const attributes = { title, 'data-omitted': count };
  // Without any tile beside it, it may have a digit more than its slot was made for.
  const width = Math.max(rect.width, type.measure(text, type.small));
  const shape = { ...chip('more-tiles', { ...rect, width }, 'quiet', text, type.small), attributes };
  if (first === undefined) return shape;
  const asButton = { ...attributes, ...FOCUSABLE, 'aria-label': `${text}: ${title}` };
  return { ...shape, attributes: asButton, interaction: opening(first) };
}
