// Renders the brokers and their replicas. For screen readers they form a table, in which each cell has a full description. A card is
// a broker's row, a panel the box of one replica's log, and a span a labelled bracket along a log. `.interaction` tells input.ts what
// a node stands for.

import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Entity } from '../../model/entity';
import { isSelected } from '../../scene/frame';
import type { Rect } from '../../scene/geometry';
import { roundPx } from '../../scene/route';
import type { CellName, PanelScene } from '../../scene/stage/replica';
import type { HeadingScene, RowScene, StageScene } from '../../scene/stage/scene';
import type { SpanScene } from '../../scene/stage/spans';
import { boardText } from '../../text/board';
import { stageText as text } from '../../text/stage';
import { styled } from '../styled';
import { type RenderContext, rectStyle } from './parts';
import { recordNodes } from './record_nodes';
import { tile } from './tile';

/** px, as in rows.css. */
const CELL_MARGIN = 2;

export function rows({ headings, rows, hiddenPartitions }: StageScene, context: RenderContext): TemplateResult {
  const heads = headings.map((one) => heading(one, one === headings.at(-1) ? hiddenPartitions : null, context));
  const byBroker = ({ broker }: RowScene) => broker.id;
  return html`<div role="grid" aria-label=${text.stage}>
    <div role="row"><span role="columnheader" class="unseen">${boardText.brokers}</span>${heads}</div>
    ${repeat(rows, byBroker, (one) => row(one, context))}
  </div>`;
}

/** A partition's heading. The last one has a button for the partitions that do not fit (`more`). */
function heading(scene: HeadingScene, more: StageScene['hiddenPartitions'], { send }: RenderContext) {
  const { partition, rect, isrLabel, isWarning } = scene;
  const { name, topic } = scene.partition;
  return html`<div class="st-heading" role="columnheader" ${styled(rectStyle(rect))}>
    <span class="st-partition" role="button" tabindex="-1" title=${name} aria-label=${name} .interaction=${{ entity: { kind: 'partition', name } }}><span>${topic}</span>-${partition.partition}</span>
    <span class="st-isr" ?data-warns=${isWarning}>${isrLabel}</span>
    ${more === null ? nothing : html`<button type="button" class="st-more" title=${text.showPartition(more.next)} @click=${() => send({ kind: 'open-partition', partition: more.next })}>${text.morePartitions(more.count)}<span class="unseen"> ${text.showPartition(more.next)}</span></button>`}
  </div>`;
}

function row(scene: RowScene, context: RenderContext): TemplateResult {
  const { broker, card, name, panels, replicas, tiles, stateLabel, verb, isHighlighted } = scene;
  const entity: Entity = { kind: 'broker', id: broker.id };
  const menuButton = html`<button type="button" class="st-others" aria-haspopup="dialog" aria-label=${text.others(broker.node)} title=${text.others(broker.node)} .interaction=${{ entity }}>…</button>`;
  const empty = (column: number, label: string) =>
    html`<div class="st-empty" role="gridcell" ${styled(rectStyle(panels[column] as Rect, card))}><span>${label}</span></div>`;
  return html`<div class="st-row" role="row" data-broker=${broker.id} data-state=${broker.state} ?data-lit=${isHighlighted} ${styled(rectStyle(card))}>
    <div class="st-broker" role="rowheader" aria-selected=${isSelected(context.frame, entity) || nothing} ${styled(rectStyle(name, card))}>
      <span class="st-who" role="button" tabindex="-1" aria-haspopup=${verb === null ? nothing : 'dialog'} .interaction=${{ entity }}>
        <span class="st-name">${boardText.broker(broker.id)}</span>
        <span class="st-state ${scene.hidesState ? 'unseen' : ''}" title=${stateLabel}>${stateLabel}</span>
      </span>
      <span class="st-verbs">${verbButton(verb, broker.node, context)}${verb === 'crash' ? menuButton : nothing}</span>
    </div>
    ${repeat(
      replicas,
      (one, column) => one?.partition.name ?? column,
      (one, column) => (one === null ? empty(column, boardText.noReplica) : panel(one, card)),
    )}
    ${tiles.map((one) => tile(one.tile, rectStyle(one.rect, card), one.lines.join('\n'), { isFolded: true }))}
    ${replicas.length === 0 ? empty(0, text.noTopic) : nothing}
  </div>`;
}

/** The time since a story's previous step. */
export const elapsed = ({ elapsed }: StageScene): unknown =>
  elapsed ? html`<span class="st-elapsed" ${styled(rectStyle(elapsed.rect))}>${elapsed.label}</span>` : nothing;

export function verbButton(verb: RowScene['verb'], node: string, { send }: RenderContext): unknown {
  if (verb === null) return nothing;
  return html`<button type="button" class="st-verb" data-verb=${verb} aria-label=${text.verbOn(text.verbs[verb], node)} @click=${() => send({ kind: 'act', line: `${verb} ${node}` })}>${text.verbs[verb]}</button>`;
}

const cellText = ({ name, fontSize, offset }: CellName & { offset: number }) =>
  html`<b ${styled(`font-size:${roundPx(fontSize)}px`)}>${name}</b> <small>${offset}</small>`;

/** One replica's log. The visible text is hidden from screen readers, which get the description instead. */
function panel(scene: PanelScene, card: Rect): TemplateResult {
  const { frame, partition, replica, grid, rect } = scene;
  const location = { partition: partition.name, broker: replica.broker };
  const entity: Entity = { kind: 'replica', ...location };
  const styleAt = (x: number) => `translate:${roundPx(x - rect.x)}px`;
  // The width is set on each cell. It changes with the number of digits, and on the panel it would restyle all children.
  const cellStyleAt = (x: number) => `${styleAt(x)};width:${grid.cellWidth - 2 * CELL_MARGIN}px`;
  const sizes = `--h:${grid.cellHeight}px;--top:${roundPx(grid.cellsTop)}px;--digits:${roundPx(grid.fontSize)}px`;
  const record = (one: PanelScene['records'][number]) => {
    const { view, offset, epochColor, state, isDoomed, kindLabel } = one;
    const facts = boardText.recordFacts(view);
    const entity: Entity = { kind: 'record', ...location, offset };
    return html`<span class="st-record hw-record-stop epoch-${epochColor}" role="button" tabindex="-1" aria-label=${`${facts.join(', ')}, ${text.shownAs} ${one.name} ${offset}`} data-state=${state} data-nature=${view.nature ?? nothing} data-word=${kindLabel ?? nothing} data-name=${view.name ?? nothing} ?data-lit=${one.isHighlighted} data-record-mark=${view.mark ?? nothing} ?data-doomed=${isDoomed} ?data-selected=${isSelected(frame, entity)} ${styled(cellStyleAt(grid.xOf(offset)))} .interaction=${{ entity, tooltip: facts.join('\n') }}>${cellText(one)}</span>`;
  };
  const span = ({ kind, label, x, width, labelX }: SpanScene) =>
    html`<span class="st-span" data-span=${kind} ?hidden=${width === 0} ${styled(`${styleAt(x)};width:${Math.max(0, width - 2 * CELL_MARGIN)}px`)}></span>
      ${labelX === null ? nothing : html`<span class="st-span-label" data-span=${kind} ${styled(styleAt(labelX))}>${label}</span>`}`;
  return html`<div class="st-panel epoch-${scene.epochColor}" role="gridcell" tabindex="-1" aria-selected=${isSelected(frame, entity) || nothing}
    data-partition=${partition.name} data-standing=${replica.standing} ?data-moving=${replica.adding || replica.removing} ?data-lit=${scene.isHighlighted} ?data-inline=${grid.isInline}
    ${styled(`${rectStyle(rect, card)};${sizes}`)} .interaction=${{ entity }}>
    <span class="st-said" role="img" aria-label=${scene.description}></span>
    <div>${recordNodes(scene.records, record)}</div>
    <div aria-hidden="true">
      <span class="st-role" ?data-warns=${scene.isWarning} ${styled(`--indent:${scene.roleIndent}px`)}><b>${scene.role}</b>${scene.roleDetails}</span>
      ${scene.truncatedRecords.map((one) => html`<span class="st-record" data-state="truncated" data-name=${one.fullName ?? nothing} ${styled(cellStyleAt(one.x))}>${cellText(one)}</span>`)}
      ${scene.hasHiddenRecords ? html`<span class="st-earlier" ${styled(styleAt(grid.xOf(grid.firstOffset)))}>…</span>` : nothing}
      ${scene.spans.map(span)}
      ${replica.role === 'leader' ? html`<span class="st-next" ${styled(cellStyleAt(grid.xOf(replica.logEndOffset)))}></span>` : nothing}
      ${scene.lastStableX === null ? nothing : html`<span class="st-stable" ${styled(styleAt(scene.lastStableX))}></span>`}
      ${scene.highWatermarkX === null ? nothing : html`<span class="st-flag" ${styled(styleAt(scene.highWatermarkX))}></span>`}
      ${scene.notes.map(({ label, x, endsAtX, isWarning }) => html`<span class="st-note" ?data-ends=${endsAtX} ?data-warns=${isWarning} ${styled(styleAt(x))}>${label}</span>`)}
    </div>
  </div>`;
}
