// What stands still on the stage, for those who draw between it: arrows, messages and rings.

import type { Frame } from '../frame';
import type { Rect } from '../geometry';
import type { ClientsScene } from './clients';
import type { StageLayout } from './layout';
import type { PanelScene } from './replica';

export interface Setting {
  frame: Frame;
  layout: StageLayout;
  panels: readonly PanelScene[];
  clients: ClientsScene;
  /** The cards of the brokers, by node. */
  cards: ReadonlyMap<string, Rect>;
}

export function cellOf({ panel, grid }: PanelScene, offset: number): Rect {
  return { x: grid.x(offset), y: panel.y + grid.top, width: grid.cellWidth, height: grid.cellHeight };
}

export const panelOf = (panels: readonly PanelScene[], node: string | undefined, partition: string) =>
  panels.find((panel) => panel.broker.node === node && panel.partition.name === partition);
