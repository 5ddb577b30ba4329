// A rejected attempt appends nothing, so its record never enters the row. With one partition it stops at the broker's
// edge. Otherwise, or if its name has no room there, it is a chip in the replica's note.

import type { MessagePartView, MessageView } from '../../../types/view';
import type { Frame } from '../frame';
import { middle, type Rect } from '../geometry';
import type { Panel, StoppedRecord } from '../parts/plan';
import { speechOfMessage } from '../parts/speech';
import { chip, type Shape } from '../shape';
import { printable, widestOf } from '../typesetting';

/** In em: its size in a gutter, and the most that it may take of one. */
const IN_GUTTER = { size: 1.9, maxWidth: 2.6 };
/** In px: its size in a phone's margin, and how far it then reaches into the row. */
const IN_MARGIN = { size: 20, overhang: 4 };
const BORDERS_PX = 4;
const BAR = { widthPx: 4, overhangPx: 5 };

/** The narration knows of a rejection as soon as it happens, and the board once the producer has heard of it. */
function rejectedAt({ plan: { frame }, partition, broker }: Panel): string | undefined {
  const { callout } = frame.subject ?? {};
  const isTold = callout?.kind === 'rejected' && callout.partition === partition.name && callout.broker === broker.id;
  if (isTold && frame.subject?.record) return frame.subject.record.name;
  return partition.refused?.broker === broker.id ? partition.refused.name : undefined;
}

export function stoppedRecord(panels: readonly Panel[]): StoppedRecord | undefined {
  const panel = panels.find((panel) => rejectedAt(panel) !== undefined);
  if (panel === undefined || panel.layout.columns.length > 1) return undefined;
  const { layout, row, broker } = panel;
  const { em, format } = layout;
  const name = printable(rejectedAt(panel) ?? '');
  const isWide = format === 'wide';
  const end = row.x + (isWide ? -BAR.widthPx : IN_MARGIN.overhang);
  const height = isWide ? IN_GUTTER.size * em : IN_MARGIN.size;
  const room = Math.min(end, IN_GUTTER.maxWidth * em);
  const width = Math.max(Math.min(height, room), widestOf([name], layout) + BORDERS_PX);
  const rect: Rect = { x: end - width, y: middle(row).y - height / 2, width, height };
  return width <= room ? { name, broker: broker.id, rect } : undefined;
}

/** The record, and in a gutter the bar that it has run into. */
export function stoppedShapes({ name, rect }: StoppedRecord, { layout }: Pick<Panel, 'layout'>): Shape[] {
  const record = { ...chip('stopped', rect, 'refused', name, layout.small), attributes: { 'data-name': name } };
  const y = rect.y - BAR.overhangPx;
  const bar = { x: rect.x + rect.width + 2, y, width: BAR.widthPx, height: rect.height + 2 * BAR.overhangPx };
  return layout.format === 'wide' ? [record, { part: 'barrier', rect: bar, look: 'faultBar' }] : [record];
}

/** Whether a message is a write that its broker will turn away, or the response to one that it has. */
export function isTurnedAway(frame: Frame, message: MessageView, part: MessagePartView, target: Panel): boolean {
  if (message.kind === 'produce-answer') return part.error !== null && !!speechOfMessage(frame, message)?.isRefusal;
  const { acks } = frame.board.producers.find(({ node }) => node === message.from) ?? {};
  return (
    message.kind === 'produce' && acks === 'all' && target.partition.underMinIsr && target.replica.isRecordedLeader
  );
}
