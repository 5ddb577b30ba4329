// A tape's fetch arrows, from each follower's log end along its lane to its leader's. A response with records travels
// as a packet of small marks, or in a narrow column as a dot.

import type { MessagePartView, Tape } from '../../../types/view';
import type { Frame } from '../frame';
import { inflate, middle, type Point, rectAround } from '../geometry';
import { boxPath, type MarkLook, markPath } from '../marks';
import { connectionInteraction } from '../parts/arrow_paths';
import { LANE_HEAD } from '../parts/lanes';
import { pointAlong, routeVia, svgPath, trimRoute } from '../route';
import { lineLayer, type Path, type Shape } from '../shape';
import { arrowHead, circle, linkSymbol } from '../symbols';
import { responsesUnderWay, stateBeforeLine } from './motion';
import type { PlacedTape } from './placed';
import { eachRun } from './strip';

/** In em, for a usual column and for a narrow one. */
const ARROW = { head: LANE_HEAD, dot: 0.26, corner: 0.5, gap: 0.25 };
const NARROW_ARROW = { head: 0.55, dot: 0.18, corner: 0.25, gap: 0.1 };
/** In em: the sign of a connection that is cut, held or slow. */
const FAULT = { radius: 0.55, symbol: 0.85 };

/** In em. A packet has at most `most` marks, and needs a column of `minColumn`. */
const PACKET = { pitch: 0.45, mark: 0.3, height: 0.9, padding: 0.3, most: 4, minColumn: 14 };

/** The outline of a response and the marks in it, which have the look that its first record has on the tape. */
function packetPaths(centre: Point, { records, baseOffset }: MessagePartView, tape: Tape, em: number): Path[] {
  const offset = baseOffset ?? tape.line;
  let look: MarkLook = 'safeMark';
  eachRun(tape, Math.max(offset, tape.line), offset + 1, (run) => {
    look = `${stateBeforeLine(run)}Mark`;
  });
  const count = Math.min(records, PACKET.most);
  const inner = rectAround(centre, ((count - 1) * PACKET.pitch + PACKET.mark) * em, PACKET.height * em);
  const markAt = (index: number) => ({ ...inner, x: inner.x + index * PACKET.pitch * em, width: PACKET.mark * em });
  return [
    { d: boxPath(inflate(inner, PACKET.padding * em), PACKET.padding * em), look: 'packet' },
    { d: Array.from({ length: count }, (_, index) => markPath(look, markAt(index))).join(''), look },
  ];
}

/** `inkEnds` has where the marks and words of each cell end. */
export function arrowPaths(frame: Frame, placed: PlacedTape, inkEnds: number[], em: number): Path[] {
  const { tape, column, cells, lanes } = placed;
  const sizes = column.isNarrow ? NARROW_ARROW : ARROW;
  const wire = column.isNarrow ? 'thinFetchWire' : 'tapeFetchWire';
  const endOf = (index: number, minLength: number) =>
    Math.min(Math.max(column.line, inkEnds[index] ?? 0) + sizes.gap * em, column.trunk - minLength) - column.x;
  const responses = responsesUnderWay(frame, tape.partition);
  // They change in every frame, and each path costs the browser a style and a layout. So there is one for each look.
  const drawn = { faultyWire: '', wire: '', faultDisc: '', faultStroke: '', disc: '' };
  const hasPackets = column.width >= PACKET.minColumn * em;
  const packets: Path[] = [];
  for (const { follower, source, x, y } of lanes) {
    const { broker, row, fault, isFetching } = follower;
    const tip = { x: endOf(cells.indexOf(source), 0.5 * sizes.head * em), y };
    const tail = { x: endOf(cells.indexOf(follower), 2), y: middle(row).y };
    // All routes begin at the leader, so that their dashes coincide where they share the trunk.
    const route = routeVia(tip, x - column.x, tail, sizes.corner * em);
    drawn[isFetching ? 'wire' : 'faultyWire'] += svgPath(route);
    drawn[isFetching ? 'wire' : 'faultStroke'] += arrowHead({ ...tip, angle: 180 }, sizes.head * em);
    const sign = { x: column.trunk - column.x - (sizes.corner + FAULT.radius) * em, y: tail.y };
    if (fault !== null && sign.x - FAULT.radius * em > tail.x) {
      drawn.faultDisc += circle(sign, FAULT.radius * em);
      drawn.faultStroke += linkSymbol(fault, sign, FAULT.symbol * em);
    }
    for (const { view, part, progress } of responses) {
      if (view.from !== source.broker.node || view.to !== broker.node) continue;
      // A packet keeps clear of the marks at both ends of its way.
      if (hasPackets)
        packets.push(...packetPaths(pointAlong(trimRoute(route, 1.6 * em, 1.2 * em), progress), part, tape, em));
      else drawn.disc += circle(pointAlong(route, progress), sizes.dot * em);
    }
  }
  const looks = Object.keys(drawn) as (keyof typeof drawn)[];
  const lines = looks.flatMap((look): Path[] =>
    drawn[look] ? [{ d: drawn[look], look: look === 'wire' ? wire : look }] : [],
  );
  return [...lines, ...packets];
}

/**
 * A press anywhere on an arrow offers to slow or cut its connection. The targets stand still, so they reach as far as
 * an arrow can. Where arrows share their way, the nearest follower's is on top.
 */
export function arrowTargets({ plan, layout, column, lanes }: PlacedTape): Shape {
  const start = column.line + column.pitch;
  const paths = lanes
    .toSorted((a, b) => Math.abs(b.follower.row.y - b.y) - Math.abs(a.follower.row.y - a.y))
    .map(({ follower, source, x, y }): Path => {
      const d = `M${start} ${middle(follower.row).y}H${x}V${y}H${start}`;
      return { d, look: 'target', interaction: connectionInteraction(plan, follower.broker, source.broker) };
    });
  return lineLayer(layout, paths);
}
