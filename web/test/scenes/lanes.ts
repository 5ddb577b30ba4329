// The followers' lanes as they are drawn, in lettered logs and on tapes.

import { bottom, inflate, type Point, type Rect } from '../../src/scene/geometry';
import { svgPath } from '../../src/scene/route';
import type { Shape } from '../../src/scene/shape';
import { partsOf } from '../fixtures/shapes';
import { crosses, type Segment, segmentsOf } from './legibility';
import type { Picture } from './picture';

export interface Lane {
  /** Such as `orders-0, 3 to 1`. */
  name: string;
  /** The partition and the broker that it leads to. */
  source: string;
  segments: Segment[];
  head: Point;
  /** Where it crosses the rows. */
  x: number;
}

const ORIGIN = { x: 0, y: 0 };

function laneAlong(partition: string, segments: Segment[], head: Point, tail: Point, rows: Shape[]): Lane {
  const [from, to] = [tail, head].map(({ y }) => rows.find(({ rect }) => y >= rect.y && y <= bottom(rect))?.key);
  const x = Math.max(...segments.map(({ to }) => to.x));
  return { name: `${partition}, ${from} to ${to}`, source: `${partition} ${to}`, segments, head, x };
}

export function lanesOf({ scene, shapes }: Picture): Lane[] {
  const rows = partsOf(shapes, 'row');
  const lettered = scene.arrows.map(({ follower, line }) => {
    const segments = segmentsOf({ d: svgPath(line), look: 'wire' }, ORIGIN);
    return laneAlong(follower.partition.name, segments, line.points.at(-1) ?? ORIGIN, line.points[0] ?? ORIGIN, rows);
  });
  // A tape has one path for all its lines of one look. Each begins at its head, and the head itself has two segments.
  const ofTapes = shapes.flatMap(({ key, children = [] }) =>
    children
      .filter(({ part }) => part === 'arrows')
      .flatMap(({ rect, paths = [] }) =>
        paths.flatMap(({ d, look }) => d.split(/(?=M)/).map((stroke) => segmentsOf({ d: stroke, look }, rect))),
      )
      .filter((segments) => segments.length > 2)
      .map((segments) =>
        laneAlong(`${key}`, segments, segments[0]?.from ?? ORIGIN, segments.at(-1)?.to ?? ORIGIN, rows),
      ),
  );
  return [...lettered, ...ofTapes];
}

/** The lines are horizontal and vertical apart from their small corners, so the boxes of their segments tell. */
const meet = (one: Lane, other: Lane) =>
  one.segments.some((segment) => other.segments.some(({ bounds }) => crosses(segment, inflate(bounds, 1))));

/** The pairs of lanes that cross or touch. Those that share a trunk up to one head are left out. */
export function meetingLanes(picture: Picture): [Lane, Lane][] {
  const isShared = (one: Lane, other: Lane) => one.x === other.x && one.head.y === other.head.y;
  return lanesOf(picture).flatMap((one, index, all) =>
    all
      .slice(index + 1)
      .flatMap((other): [Lane, Lane][] => (!isShared(one, other) && meet(one, other) ? [[one, other]] : [])),
  );
}

/** Lanes that cross a record, and lanes to the same broker that meet. */
export function tangledLanes(picture: Picture): string[] {
  const records = ['record', 'fold', 'truncated'].flatMap((part) => partsOf(picture.shapes, part));
  const isCrossed = (rect: Rect, { segments }: Lane) => segments.some((segment) => crosses(segment, inflate(rect, -1)));
  const overRecords = lanesOf(picture).filter((lane) => records.some(({ rect }) => isCrossed(rect, lane)));
  const toOneBroker = meetingLanes(picture).filter(([one, other]) => one.source === other.source);
  return [
    ...overRecords.map(({ name }) => `the lane of ${name} crosses a record`),
    ...toOneBroker.map(([one, other]) => `the lanes of ${one.name} and ${other.name} meet`),
  ];
}
