// Draws an arrow along a route, and makes it open the menu of its connection.

import type { BrokerView, LinkState } from '../../../types/view';
import { boardLabels } from '../../text/labels/board';
import { stageLabels } from '../../text/labels/stage';
import type { Words } from '../../text/words';
import type { PathLook } from '../../tokens/looks';
import { fetchFault } from '../message';
import { pointAlong, type Route, svgPath } from '../route';
import type { Interaction, Path } from '../shape';
import { arrowHead, circle, linkSymbol } from '../symbols';
import type { StagePlan } from './plan';

/** In em. */
export const RADIUS = { corner: 0.6, fault: 0.62 };

/** A press on an arrow offers to slow, cut or heal its connection. Outside free play that is the connection's menu. */
export function connectionInteraction(
  { frame, hasButtons }: StagePlan,
  follower: BrokerView,
  leader: BrokerView,
): Interaction {
  const labels = stageLabels(frame.words);
  const entity = { kind: 'connection', from: follower.node, to: leader.node } as const;
  const lines = frame.board.freePlay?.links.find((link) => link.follower === follower.id && link.leader === leader.id);
  if (lines === undefined || !hasButtons) return { entity };
  const fault = fetchFault(frame, follower, leader);
  const verbs = (['heal', 'slow', 'cut'] as const).filter((verb) =>
    verb === 'heal' ? fault !== null : fault !== verb && fault !== 'cut',
  );
  const actions = verbs.map((verb) => ({
    label: labels.linkVerbs[verb],
    intent: { kind: 'act', line: lines[verb] } as const,
  }));
  const more = { label: labels.moreActions, menu: entity };
  return { entity, popover: { label: connectionName(frame.words, follower, leader), actions: [...actions, more] } };
}

export function connectionName(words: Words, follower: BrokerView, leader: BrokerView): string {
  const labels = boardLabels(words);
  return labels.connection({ one: labels.broker(follower), other: labels.broker(leader) });
}

/** A client's arrow is solid as long as its broker responds, even if that is no longer the leader. */
export const clientWireTo = (broker: BrokerView | undefined): PathLook =>
  broker?.state === 'down' || broker?.state === 'paused' ? 'faultyWire' : 'wire';

const SOLID_LOOKS: Partial<Record<PathLook, PathLook>> = { restingWire: 'wire', restingFetchWire: 'fetchWire' };

/** The paths of a line with its head, and the symbol of a fault on it at a share of its length. */
export function arrowPaths(line: Route, look: PathLook, em: number, fault: LinkState | null = null, at = 0.5): Path[] {
  const headLook = SOLID_LOOKS[look] ?? look;
  const symbol = pointAlong(line, at);
  const paths: Path[] = [
    { d: svgPath(line), look: fault === null ? look : 'faultyWire' },
    { d: arrowHead(pointAlong(line, 1), em), look: fault !== null || look === 'faultyWire' ? 'faultStroke' : headLook },
  ];
  if (fault === null) return paths;
  return [
    ...paths,
    { d: circle(symbol, RADIUS.fault * em), look: 'faultDisc' },
    { d: linkSymbol(fault, symbol, em), look: 'faultStroke' },
  ];
}
