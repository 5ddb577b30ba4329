// Renders the brokers and their replicas. For screen readers they form a table, in which each cell has a full
// description. A card is the box of a broker's row, a panel the box of one replica's log, and a span a labelled bracket
// along a log. A tile is a replica drawn without its records. `.interaction` tells input.ts what a node stands for, and
// the class `unseen` is for screen readers only.

import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Entity } from '../../model/subjects/entity';
import { isSelected } from '../../scene/frame';
import type { Rect } from '../../scene/geometry';
import { roundPx } from '../../scene/route';
import type { CellName, PanelScene } from '../../scene/stage/replica';
import { rolePieces } from '../../scene/stage/role';
import { type HeadingScene, noTopicLabel, type RowScene, type StageScene } from '../../scene/stage/scene';
import type { SpanScene } from '../../scene/stage/spans';
import { recordFacts } from '../../text/board';
import { labelFor } from '../../text/label_file';
import { boardWords } from '../../text/labels/board';
import { stageWords as text } from '../../text/labels/stage';
import { styled } from '../styled';
import { type RenderContext, rectStyle } from './parts';
import { recordNodes } from './record_nodes';
import { tile } from './tile';

/** The margin on each side of a record's box. It must match rows.css. */
const CELL_MARGIN_PX = 2;

export function rows({ headings, rows, hiddenPartitions }: StageScene, context: RenderContext): TemplateResult {
  const heads = headings.map((head) => heading(head, head === headings.at(-1) ? hiddenPartitions : null, context));
  const byBroker = ({ broker }: RowScene) => broker.id;
  return html`<div role="grid" aria-label=${text.stage}>
    <div role="row"><span role="columnheader" class="unseen">${boardWords.brokers}</span>${heads}</div>
    ${repeat(rows, byBroker, (rowScene) => row(rowScene, context))}
  </div>`;
}

/** A partition's heading. The last one has a button for the partitions that do not fit (`hidden`). */
function heading(scene: HeadingScene, hidden: StageScene['hiddenPartitions'], { send }: RenderContext) {
  const { partition, rect, isrLabel, isWarning } = scene;
  const { name, topic } = scene.partition;
  return html`<div class="st-heading" role="columnheader" ${styled(rectStyle(rect))}>
    <span class="st-partition" role="button" tabindex="-1" title=${name} aria-label=${name}
      .interaction=${{ entity: { kind: 'partition', name } }}><span>${topic}</span>-${partition.partition}</span>
    <span class="st-isr" ?data-warns=${isWarning}>${isrLabel}</span>
    ${hidden === null ? nothing : moreButton(hidden, send)}
  </div>`;
}

function moreButton({ next, count }: NonNullable<StageScene['hiddenPartitions']>, send: RenderContext['send']) {
  const open = () => send({ kind: 'open-partition', partition: next });
  return html`<button type="button" class="st-more" title=${text.showPartition({ name: next })}
    @click=${open}>${text.morePartitions({ count })}<span
      class="unseen"> ${text.showPartition({ name: next })}</span></button>`;
}

function row(scene: RowScene, context: RenderContext): TemplateResult {
  const { broker, card, header, panels, replicas, tiles, stateLabel, controls, isHighlighted } = scene;
  const entity: Entity = { kind: 'broker', id: broker.id };
  const buttons = commandButtons(controls, broker.node, context);
  // The button that starts or resumes a broker needs the whole width.
  const hasMenuButton = controls.length > 0 && broker.state !== 'down' && broker.state !== 'paused';
  const menuButton = html`<button type="button" class="st-others" aria-haspopup="dialog"
    aria-label=${text.others({ node: broker.node })} title=${text.others({ node: broker.node })}
      .interaction=${{ entity }}>…</button>`;
  const emptyCell = (column: number, label: string) =>
    html`<div class="st-empty" role="gridcell"
      ${styled(rectStyle(panels[column] as Rect, card))}><span>${label}</span></div>`;
  return html`<div class="st-row" role="row" data-broker=${broker.id} data-state=${broker.state}
    ?data-lit=${isHighlighted} ${styled(rectStyle(card))}>
    <div class="st-broker" role="rowheader" aria-selected=${isSelected(context.frame, entity) || nothing}
      ${styled(rectStyle(header, card))}>
      <span class="st-who" role="button" tabindex="-1" aria-haspopup=${controls.length === 0 ? nothing : 'dialog'}
        .interaction=${{ entity }}>
        <span class="st-name">${boardWords.broker({ id: broker.id })}</span>
        <span class="st-state ${scene.hidesState ? 'unseen' : ''}" title=${stateLabel}>${stateLabel}</span>
      </span>
      <span class="st-verbs">${buttons}${hasMenuButton ? menuButton : nothing}</span>
    </div>
    ${repeat(
      replicas,
      (replica, column) => replica?.partition.name ?? column,
      (replica, column) => (replica === null ? emptyCell(column, boardWords.noReplica) : panel(replica, card)),
    )}
    ${tiles.map((placed) =>
      tile(placed.tile, rectStyle(placed.rect, card), placed.lines.join('\n'), { isFolded: true }),
    )}
    ${replicas.length === 0 ? emptyCell(0, noTopicLabel(broker)) : nothing}
  </div>`;
}

/** The time since a story's previous step. */
export const elapsed = ({ elapsed }: StageScene): unknown =>
  elapsed ? html`<span class="st-elapsed" ${styled(rectStyle(elapsed.rect))}>${elapsed.label}</span>` : nothing;

export function commandButtons(controls: RowScene['controls'], node: string, { send }: RenderContext): unknown {
  return controls.map(({ command, line }) => {
    const label = labelFor(text.verbs, command) ?? command;
    return html`<button type="button" class="st-verb" data-verb=${command}
      aria-label=${text.verbOn({ verb: label, node })}
      @click=${() => send({ kind: 'act', line })}>${label}</button>`;
  });
}

const cellText = ({ name, fontSize, offset }: CellName & { offset: number }) =>
  html`<b ?hidden=${name === ''} ${styled(`font-size:${roundPx(fontSize)}px`)}>${name}</b> <small>${offset}</small>`;

/** One replica's log. The visible text is hidden from screen readers, which get the description instead. */
function panel(scene: PanelScene, card: Rect): TemplateResult {
  const { frame, partition, replica, grid, rect } = scene;
  const location = { partition: partition.name, broker: replica.broker };
  const entity: Entity = { kind: 'replica', ...location };
  const styleAt = (x: number) => `translate:${roundPx(x - rect.x)}px`;
  // The width is set on each cell, not as a CSS variable of the panel: changing such a variable would restyle all its
  // children.
  const cellStyleAt = (x: number) => `${styleAt(x)};width:${grid.cellWidth - 2 * CELL_MARGIN_PX}px`;
  const sizes = `--h:${grid.cellHeight}px;--top:${roundPx(grid.cellsTop)}px;--digits:${roundPx(grid.fontSize)}px`;
  const record = (cell: PanelScene['records'][number]) => {
    const { view, offset, epochColor, state, isDoomed, kindLabel } = cell;
    const facts = recordFacts(view);
    const entity: Entity = { kind: 'record', ...location, offset };
    return html`<span class="st-record hw-record-stop epoch-${epochColor}" role="button" tabindex="-1"
      aria-label=${`${facts.join(', ')}, ${text.shownAs} ${cell.name} ${offset}`} data-state=${state}
      data-nature=${view.nature ?? nothing} data-word=${kindLabel ?? nothing} data-name=${view.name ?? nothing}
      ?data-lit=${cell.isHighlighted} data-record-mark=${view.mark ?? nothing} ?data-doomed=${isDoomed}
      ?data-selected=${isSelected(frame, entity)} ${styled(cellStyleAt(grid.xOf(offset)))}
      .interaction=${{ entity, tooltip: facts.join('\n') }}>${cellText(cell)}</span>`;
  };
  const span = ({ kind, label, x, width, labelX }: SpanScene) =>
    html`<span class="st-span" data-span=${kind} ?hidden=${width === 0}
      ${styled(`${styleAt(x)};width:${Math.max(0, width - 2 * CELL_MARGIN_PX)}px`)}></span>
      ${
        labelX === null
          ? nothing
          : html`<span class="st-span-label" data-span=${kind} ${styled(styleAt(labelX))}>${label}</span>`
      }`;
  return html`<div class="st-panel epoch-${scene.epochColor}" role="gridcell" tabindex="-1"
    aria-selected=${isSelected(frame, entity) || nothing}
    data-partition=${partition.name} data-standing=${replica.standing}
    ?data-moving=${replica.adding || replica.removing} ?data-lit=${scene.isHighlighted} ?data-inline=${grid.isInline}
    ${styled(`${rectStyle(rect, card)};${sizes}`)} .interaction=${{ entity }}>
    <span class="st-description" role="img" aria-label=${scene.description}></span>
    <div>${recordNodes(scene.records, record)}</div>
    <div aria-hidden="true">
      ${rolePieces(scene).map(
        ({ x, y, bold, plain }) =>
          html`<span class="st-role" ?data-warns=${scene.isWarning}
            ${styled(`--indent:${roundPx(x - rect.x)}px;top:${roundPx(y - rect.y)}px`)}><b>${bold}</b>${plain}</span>`,
      )}
      ${scene.truncatedRecords.map(
        (truncated) =>
          html`<span class="st-record" data-state="truncated" data-name=${truncated.fullName ?? nothing}
            ${styled(cellStyleAt(truncated.x))}>${cellText(truncated)}</span>`,
      )}
      ${
        scene.hasHiddenRecords
          ? html`<span class="st-earlier" ${styled(styleAt(grid.xOf(grid.firstOffset)))}>…</span>`
          : nothing
      }
      ${scene.spans.map(span)}
      ${
        replica.role === 'leader'
          ? html`<span class="st-next" ${styled(cellStyleAt(grid.xOf(replica.logEndOffset)))}></span>`
          : nothing
      }
      ${
        scene.lastStableX === null
          ? nothing
          : html`<span class="st-stable" ${styled(styleAt(scene.lastStableX))}></span>`
      }
      ${
        scene.highWatermarkX === null
          ? nothing
          : html`<span class="st-flag" ${styled(styleAt(scene.highWatermarkX))}></span>`
      }
      ${scene.notes.map(
        ({ label, x, endsAtX, isWarning }) =>
          html`<span class="st-note" ?data-ends=${endsAtX} ?data-warns=${isWarning}
            ${styled(styleAt(x))}>${label}</span>`,
      )}
    </div>
  </div>`;
}
