// The tooltip of the stage and the overview. Screen readers get the same text from labels.

import type { Board, MessageView, ParkedView } from '../engine/view';
import type { Entity } from '../model/entity';
import { boardText as text } from '../text/board';
import { nodeName } from '../text/quantity';
import type { Interaction } from './interaction';
import { createElement, scaleOf } from './nodes';

/** The number of message fields in a tooltip. The inspector shows all. */
export const TOOLTIP_FIELDS = 6;

export const tooltipCss = `
.hw-tip {
  inset: 0 auto auto 0;
  position: absolute; z-index: 3; max-inline-size: 22em; padding: 0.5em 0.75em; border: 1px solid var(--hw-quiet); border-radius: 4px;
  background: var(--hw-paper); pointer-events: none; white-space: pre-line; font-size: max(0.93em, var(--small, 0px));
}
.hw-tip[hidden] { display: none; }
`;

export class Tooltip {
  readonly element = createElement('div', 'hw-tip');

  constructor() {
    this.element.hidden = true;
    this.element.setAttribute('aria-hidden', 'true');
  }

  show(board: Board, { entity, description }: Interaction, near: DOMRect, root: HTMLElement): void {
    const lines = description !== undefined ? [description] : entity ? linesOf(board, entity) : [];
    this.element.hidden = lines.length === 0;
    if (lines.length === 0) return;
    this.element.textContent = lines.join('\n');
    const { offsetWidth: width, offsetHeight: height } = this.element;
    const [within, scale] = [root.getBoundingClientRect(), scaleOf(root)];
    const x = Math.max(0, Math.min((near.left - within.left) / scale, root.offsetWidth - width));
    const [above, below] = [(near.top - within.top) / scale - height - 6, (near.bottom - within.top) / scale + 6];
    const y = below + height > root.offsetHeight && above > 0 ? above : below;
    this.element.style.transform = `translate(${Math.round(x)}px,${Math.round(y)}px)`;
  }

  hide(): void {
    this.element.hidden ||= true;
  }
}

function linesOf(board: Board, entity: Entity): string[] {
  switch (entity.kind) {
    case 'record':
      return recordLines(board, entity);
    case 'message': {
      const message = board.messages.find(({ key }) => key === entity.key);
      return message ? messageLines(message) : [];
    }
    case 'parked': {
      const parked = board.parked.find(({ key }) => key === entity.key);
      return parked ? parkedLines(board, parked) : [];
    }
    default:
      return [];
  }
}

function recordLines(board: Board, entity: Entity & { kind: 'record' }): string[] {
  const partition = board.partitions.find(({ name }) => name === entity.partition);
  const replica = partition?.replicas.find(({ broker }) => broker === entity.broker);
  const record = replica?.records.find(({ offset }) => offset === entity.offset);
  return record ? text.recordLines(record) : [];
}

function messageLines({ api, from, to, fields: decoded }: MessageView): string[] {
  return [
    `${api}: ${text.from(nodeName(from), nodeName(to))}`,
    ...decoded.slice(0, TOOLTIP_FIELDS).map(({ name, value }) => `${name} ${value}`),
  ];
}

function parkedLines(board: Board, { kind, from, parts, until }: ParkedView): string[] {
  const waits = parts.map(({ partition, offset }) => `${partition}: ${text.waitsFor(kind, offset)}`);
  return [text.parkedFrom(nodeName(from)), ...waits, text.endsIn(Math.max(0, until - board.time))];
}
