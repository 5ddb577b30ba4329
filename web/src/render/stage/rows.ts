// Renders the brokers and their replicas. For screen readers they form a table, in which each cell has a full description. A panel
// is the box of one replica's log; `tone` is an epoch's colour, `flag` the x of the high watermark, and `stable` that of the last
// stable offset.

import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Entity } from '../../model/entity';
import { isSelected } from '../../scene/frame';
import type { Rect } from '../../scene/geometry';
import { round } from '../../scene/route';
import type { CellName, PanelScene } from '../../scene/stage/replica';
import type { HeadingScene, RowScene, StageScene } from '../../scene/stage/scene';
import type { SpanScene } from '../../scene/stage/spans';
import { boardText } from '../../text/board';
import { stageText as text } from '../../text/stage';
import { styled } from '../styled';
import { box, type RenderContext } from './parts';
import { recordNodes } from './record_nodes';
import { tile } from './tile';

/** px, as in rows.css. */
const CELL_MARGIN = 2;

export function rows({ headings, rows, more }: StageScene, context: RenderContext): TemplateResult {
  const heads = headings.map((one) => heading(one, one === headings.at(-1) ? more : null, context));
  return html`<div role="grid" aria-label=${text.stage}>
    <div role="row"><span role="columnheader" class="unseen">${boardText.brokers}</span>${heads}</div>
    ${repeat(
      rows,
      ({ broker }) => broker.id,
      (one) => row(one, context),
    )}
  </div>`;
}

function heading({ partition, rect, facts, warns }: HeadingScene, more: StageScene['more'], { send }: RenderContext) {
  const { name, topic } = partition;
  return html`<div class="st-heading" role="columnheader" ${styled(box(rect))}>
    <span class="st-partition" role="button" tabindex="-1" title=${name} aria-label=${name} .interaction=${{ entity: { kind: 'partition', name } }}><span>${topic}</span>-${partition.partition}</span>
    <span class="st-isr" ?data-warns=${warns}>${facts}</span>
    ${more === null ? nothing : html`<button type="button" class="st-more" title=${text.showPartition(more.next)} @click=${() => send({ want: 'open-partition', partition: more.next })}>${text.morePartitions(more.count)}<span class="unseen"> ${text.showPartition(more.next)}</span></button>`}
  </div>`;
}

function row(scene: RowScene, context: RenderContext): TemplateResult {
  const [{ broker, card, name, panels, replicas, tiles, state, verb, highlighted }, { frame }] = [scene, context];
  const entity: Entity = { kind: 'broker', id: broker.id };
  const menuButton = html`<button type="button" class="st-others" aria-haspopup="dialog" aria-label=${text.others(broker.node)} title=${text.others(broker.node)} .interaction=${{ entity }}>…</button>`;
  const empty = (column: number, words: string) =>
    html`<div class="st-empty" role="gridcell" ${styled(box(panels[column] as Rect, card))}><span>${words}</span></div>`;
  return html`<div class="st-row" role="row" data-broker=${broker.id} data-state=${broker.state} ?data-lit=${highlighted} ${styled(box(card))}>
    <div class="st-broker" role="rowheader" aria-selected=${isSelected(frame, entity) || nothing} ${styled(box(name, card))}>
      <span class="st-who" role="button" tabindex="-1" aria-haspopup=${verb === null ? nothing : 'dialog'} .interaction=${{ entity }}>
        <span class="st-name">${boardText.broker(broker.id)}</span>
        <span class="st-state ${scene.hidesState ? 'unseen' : ''}" title=${state}>${state}</span>
      </span>
      <span class="st-verbs">${verbButton(verb, broker.node, context)}${verb === 'crash' ? menuButton : nothing}</span>
    </div>
    ${repeat(
      replicas,
      (one, column) => one?.partition.name ?? column,
      (one, column) => (one === null ? empty(column, boardText.noReplica) : panel(one, card)),
    )}
    ${tiles.map((one) => tile(one.tile, box(one.rect, card), one.lines.join('\n'), true))}
    ${replicas.length === 0 ? empty(0, text.noTopic) : nothing}
  </div>`;
}

export function verbButton(verb: RowScene['verb'], node: string, { send }: RenderContext): unknown {
  if (verb === null) return nothing;
  return html`<button type="button" class="st-verb" data-verb=${verb} aria-label=${text.verbOn(text.verbs[verb], node)} @click=${() => send({ want: 'act', line: `${verb} ${node}` })}>${text.verbs[verb]}</button>`;
}

const cellText = ({ name, size, offset }: CellName & { offset: number }) =>
  html`<b ${styled(`font-size:${round(size)}px`)}>${name}</b> <small>${offset}</small>`;

/** One replica's log. The visible text is hidden from screen readers, which get the description instead. */
function panel(scene: PanelScene, card: Rect): TemplateResult {
  const { frame, partition, replica, grid, panel } = scene;
  const of = { partition: partition.name, broker: replica.broker };
  const entity: Entity = { kind: 'replica', ...of };
  const at = (x: number) => `translate:${round(x - panel.x)}px`;
  // The width is set on each cell. It changes with the number of digits, and as a property of the panel it would restyle all
  // children.
  const cellStyleAt = (x: number) => `${at(x)};width:${grid.cellWidth - 2 * CELL_MARGIN}px`;
  const sizes = `--h:${grid.cellHeight}px;--top:${round(grid.top)}px;--digits:${round(grid.text)}px`;
  const record = (one: PanelScene['records'][number]) => {
    const { view, offset, tone, state, doomed, word } = one;
    const facts = boardText.recordSaid(view);
    const entity: Entity = { kind: 'record', ...of, offset };
    return html`<span class="st-record hw-record-stop epoch-${tone}" role="button" tabindex="-1" aria-label=${`${facts.join(', ')}, ${text.shownAs} ${one.name} ${offset}`} data-state=${state} data-nature=${view.nature ?? nothing} data-word=${word ?? nothing} data-name=${view.name ?? nothing} ?data-lit=${one.highlighted} data-record-mark=${view.mark ?? nothing} ?data-doomed=${doomed} ?data-selected=${isSelected(frame, entity)} ${styled(cellStyleAt(grid.x(offset)))} .interaction=${{ entity, tooltip: facts.join('\n') }}>${cellText(one)}</span>`;
  };
  const span = ({ kind, words, x, width, labelX }: SpanScene) =>
    html`<span class="st-span" data-span=${kind} ?hidden=${width === 0} ${styled(`${at(x)};width:${Math.max(0, width - 2 * CELL_MARGIN)}px`)}></span>
      ${labelX === null ? nothing : html`<span class="st-span-label" data-span=${kind} ${styled(at(labelX))}>${words}</span>`}`;
  return html`<div class="st-panel epoch-${scene.tone}" role="gridcell" tabindex="-1" aria-selected=${isSelected(frame, entity) || nothing}
    data-partition=${partition.name} data-standing=${replica.standing} ?data-moving=${replica.adding || replica.removing} ?data-lit=${scene.highlighted} ?data-inline=${grid.isInline}
    ${styled(`${box(panel, card)};${sizes}`)} .interaction=${{ entity }}>
    <span class="st-said" role="img" aria-label=${scene.description}></span>
    <div>${recordNodes(scene.records, record)}</div>
    <div aria-hidden="true">
      <span class="st-role" ?data-warns=${scene.warns} ${styled(`--indent:${scene.indent}px`)}><b>${scene.role}</b>${scene.marks}</span>
      ${scene.cut.map((one, index) => html`<span class="st-record" data-state="truncated" data-name=${one.fullName ?? nothing} ${styled(cellStyleAt(grid.x(scene.cut[0]?.offset ?? 0) + index * grid.cellWidth))}>${cellText(one)}</span>`)}
      ${scene.hasEarlier ? html`<span class="st-earlier" ${styled(at(grid.x(grid.first)))}>…</span>` : nothing}
      ${scene.spans.map(span)}
      ${replica.role === 'leader' ? html`<span class="st-next" ${styled(cellStyleAt(grid.x(replica.logEndOffset)))}></span>` : nothing}
      ${scene.stable === null ? nothing : html`<span class="st-stable" ${styled(at(scene.stable))}></span>`}
      ${scene.flag === null ? nothing : html`<span class="st-flag" ${styled(at(scene.flag))}></span>`}
      ${scene.notes.map(({ words, x, ends, warns }) => html`<span class="st-note" ?data-ends=${ends} ?data-warns=${warns} ${styled(at(x))}>${words}</span>`)}
    </div>
  </div>`;
}
