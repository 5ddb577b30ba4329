// The parts of a scene that are placed first. Arrows, messages and countdowns are positioned relative to them.

import type { Frame } from '../frame';
import type { Rect } from '../geometry';
import type { ClientsScene } from './clients';
import type { StageLayout } from './layout';
import type { PanelScene } from './replica';

export interface BaseScene {
  frame: Frame;
  layout: StageLayout;
  panels: readonly PanelScene[];
  clients: ClientsScene;
  /** The cards of the brokers, by node. */
  cards: ReadonlyMap<string, Rect>;
}

/** The cell of an offset in a replica's panel. */
export function cellRect({ panel, grid }: PanelScene, offset: number): Rect {
  return { x: grid.x(offset), y: panel.y + grid.top, width: grid.cellWidth, height: grid.cellHeight };
}

export const findPanel = (panels: readonly PanelScene[], node: string | undefined, partition: string) =>
  panels.find((panel) => panel.broker.node === node && panel.partition.name === partition);
