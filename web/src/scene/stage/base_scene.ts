// The parts of a scene (the laid-out stage) that are placed first. Arrows, messages and countdowns are positioned
// relative to them. A panel is the box of one replica's log, and a cell the box of one record in it.

import type { Frame } from '../frame';
import type { Rect } from '../geometry';
import type { ClientsScene } from './clients';
import type { StageLayout } from './layout';
import type { PanelScene } from './replica';

export interface BaseScene extends ClientsScene {
  frame: Frame;
  layout: StageLayout;
  panels: readonly PanelScene[];
  /** The rectangle of each broker's row, by the broker's node name (`b1`). */
  cards: ReadonlyMap<string, Rect>;
}

export function cellRect({ rect, grid }: PanelScene, offset: number): Rect {
  return { x: grid.xOf(offset), y: rect.y + grid.cellsTop, width: grid.cellWidth, height: grid.cellHeight };
}

export const findPanel = (panels: readonly PanelScene[], node: string | undefined, partition: string) =>
  panels.find((panel) => panel.broker.node === node && panel.partition.name === partition);
