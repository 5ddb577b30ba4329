// Lays out the overview of many partitions. As on the stage, brokers are rows and partitions are columns; each replica is a tile.
// It shows as many columns as fit, one page at a time.

import type { Board, BrokerView, PartitionView, TopicView } from '../engine/view';
import { boardText } from '../text/board';
import { overviewText as text } from '../text/overview';
import { brokerState } from './replica';
import { brokersInOrder } from './stage/selection';
import { type TileScene, tileOf } from './tile';

/** The partitions to show. `first` and `count` refer to the engine's list of partitions (`row`); `find` and `troubled` filter it. */
export interface Page {
  first: number;
  count: number;
  /** In a paginated cluster, the topic whose partitions are listed. A search overrides it. */
  topic: string | null;
  find: string;
  troubled: boolean;
}

export interface OverviewRow {
  broker: BrokerView;
  /** The broker's abnormal conditions; empty if it is healthy. */
  state: string;
  tiles: { column: number; tile: TileScene }[];
}

export interface OverviewScene {
  columns: { partition: PartitionView; warning: string }[];
  /** Topic headings, each spanning the columns of its partitions. */
  topics: { name: string; column: number; span: number }[];
  rows: OverviewRow[];
  /** The number of partitions on all pages. */
  total: number;
}

export const isSearch = ({ find, troubled }: Page): boolean => find !== '' || troubled;

/** The columns of one page, and a row for each broker with its tiles. */
export function overviewScene(board: Board, page: Page): OverviewScene {
  const { first, count } = page;
  const partitions = board.partitions.filter(({ row }) => row !== null && row >= first && row < first + count);
  const rows = new Map(
    brokersInOrder(board).map((broker): [number, OverviewRow] => [
      broker.id,
      { broker, state: brokerState(broker), tiles: [] },
    ]),
  );
  const topics: OverviewScene['topics'] = [];
  partitions.forEach((partition, column) => {
    const last = topics.at(-1);
    if (last?.name === partition.topic) last.span += 1;
    else topics.push({ name: partition.topic, column, span: 1 });
    for (const replica of partition.replicas)
      rows.get(replica.broker)?.tiles.push({ column, tile: tileOf(partition, replica) });
  });
  const listed = board.topics.filter(({ name }) => isSearch(page) || name === page.topic);
  return {
    columns: partitions.map((partition) => ({ partition, warning: warningOf(partition) })),
    topics,
    rows: [...rows.values()],
    total: board.topics.length === 0 ? board.partitionCount : listed.reduce((sum, { matching }) => sum + matching, 0),
  };
}

function warningOf({ leader, isr, assigned, underMinIsr, underReplicated }: PartitionView): string {
  if (leader === null) return boardText.noLeader;
  if (underMinIsr) return boardText.underMinIsr;
  return underReplicated ? text.inSync(isr.length, assigned.length) : '';
}

/** The longest text for a tile that fits a column `ems` wide. */
export function tileWords({ sign, end, behind }: TileScene, ems: number): string {
  const lag = behind > 0 ? text.behind(behind) : '';
  const wordings = [[sign, end, lag && `(${lag})`], [sign, lag || end], [sign || lag]];
  const written = wordings.map((words) => words.join(' ').trim());
  const [letterEms, paddingEms] = [0.6, 0.5];
  return written.find((words) => letterEms * words.length + paddingEms <= ems) ?? sign;
}

export type Health = keyof typeof text.health;

/**
 * The SVG path of a cell in a topic's health map: `w` healthy (pale), `u` under-replicated (half filled), `m` under min ISR
 * (filled), `n` no leader (a cross).
 */
const cellPaths: Record<Health, (size: number) => string> = {
  w: (size) => `h${size}v${size}h${-size}z`,
  u: (size) => `h${size}v${size}h${-size}zl${size} ${size}v${-size}z`,
  m: (size) => `h${size}v${size}h${-size}z`,
  n: (size) => `l${size} ${size}m0 ${-size}l${-size} ${size}`,
};

/** A topic's map, with `across` cells of `cell` px in a line: one SVG path for each state of health. */
export function mapPaths({ health }: TopicView, across: number, cell: number): Record<Health, string> {
  const paths = { w: '', u: '', m: '', n: '' };
  ([...health] as Health[]).forEach((letter, index) => {
    paths[letter] +=
      `M${(index % across) * cell + 1} ${Math.floor(index / across) * cell + 1}${cellPaths[letter](cell - 3)}`;
  });
  return paths;
}
