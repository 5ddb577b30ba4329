// Renders the stage's arrows, messages and countdown rings. Arrows change with the board; messages and rings are
// redrawn in every frame. `.interaction` tells input.ts what a node stands for, and keep_clear.ts reads a message's
// `.scene`.

import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, svg, type TemplateResult } from 'lit/html.js';
import { type Frame, isSelected, TOOLTIP_FIELDS } from '../../scene/frame';
import { rectAround } from '../../scene/geometry';
import { describeMessage } from '../../scene/message';
import { pointAlong, roundPx, svgPath } from '../../scene/route';
import type { ArrowLine, ArrowScene } from '../../scene/stage/arrows';
import type { StageLayout } from '../../scene/stage/layout';
import { type MessageScene, messagePosition, trailHeads } from '../../scene/stage/messages';
import type { StageScene } from '../../scene/stage/scene';
import { type WaitScene, waitLabel } from '../../scene/stage/waits';
import { ARROW_HEAD, glyphs, linkSymbols } from '../../scene/symbols';
import { remainingShare } from '../../scene/timer';
import { styled } from '../styled';
import { rectStyle } from './parts';
import { recycled } from './recycled';

/** The font size in px for which the symbols of arrows are drawn. */
const SYMBOL_FONT_SIZE = 16;

const byKey = ({ key }: { key: string }) => key;

/** The fetch arrows with their labels, and the dotted routes of other messages. */
export function arrows({ arrows, messages, layout }: StageScene): TemplateResult {
  const label = ({ label, labelRect, phase, linkFault, entity, description }: ArrowScene) =>
    html`<span class="st-fetch" role="button" tabindex="-1" aria-label=${description} data-phase=${phase}
      data-link=${linkFault ?? nothing} ${styled(rectStyle(labelRect))} .interaction=${{ entity }}>${label}</span>`;
  return html`<svg class="st-lines" aria-hidden="true">
      ${messages.map(({ hasTrail, route }) => svg`<path class="st-trail" d=${hasTrail ? svgPath(route) : ''} />`)}
      <g class="st-trail-heads">${trailHeads(messages, layout.em).map((tip) => arrowHead(tip, layout.em))}</g>
      ${repeat(arrows, byKey, (line) => arrow(line, layout.em))}
    </svg>
    ${repeat(arrows, byKey, label)}`;
}

const arrowHead = ({ x, y, angle }: ReturnType<typeof pointAlong>, em: number) =>
  svg`<path class="st-arrow-head" d=${ARROW_HEAD}
    transform="translate(${roundPx(x)} ${roundPx(y)}) rotate(${roundPx(angle)}) scale(${em / SYMBOL_FONT_SIZE})" />`;

export function arrow({ route, phase, linkFault, faultSymbol, entity }: ArrowLine, em: number) {
  const line = svgPath(route);
  const scale = em / SYMBOL_FONT_SIZE;
  return svg`<g class="st-arrow" data-phase=${phase} data-link=${linkFault ?? nothing} .interaction=${{ entity }}>
    <path class="st-arrow-hit" d=${line} /><path class="st-arrow-line" d=${line} />
    ${arrowHead(pointAlong(route, 1), em)}
    ${
      linkFault === null
        ? nothing
        : svg`<g class="st-link"
          transform="translate(${roundPx(faultSymbol.x)} ${roundPx(faultSymbol.y)}) scale(${scale})">
          <circle r="11" /><path d=${linkSymbols[linkFault]} />
        </g>`
    }
  </g>`;
}

/** The parts that move with the time: countdown rings and messages. */
export function motion({ messages, waits, layout }: StageScene, frame: Frame): TemplateResult {
  const rings = recycled(waits, (wait) => countdownRing(wait, frame));
  const sprites = recycled(messages, (message) => sprite(message, layout, frame));
  return html`${rings}${sprites}`;
}

/**
 * One message: its records or else its symbol (glyph), and its label. `view` is the engine's message; `part` is one
 * partition's share.
 */
function sprite(scene: MessageScene, layout: StageLayout, frame: Frame): TemplateResult {
  const { view, part, glyph, recordLabels, cell, label } = scene;
  const { x, y, angle } = messagePosition(scene, frame);
  const maxLabelWidth = 18 * layout.em;
  const isLabelOnLeft = x > Math.max(layout.width / 2, layout.width - maxLabelWidth);
  const entity = { kind: 'message', key: view.key } as const;
  const description = describeMessage(view, part);
  const fields = view.fields.slice(0, TOOLTIP_FIELDS).map(({ name, value }) => `${name} ${value}`);
  const records = () => {
    const cells = recordLabels.map(
      (name, index) =>
        html`<span class="st-record" data-name=${part?.names?.[index] ?? nothing}
          data-state=${scene.recordState}>${name}</span>`,
    );
    return html`<span class="st-payload"
      ${styled(`--w:${cell.width}px;--h:${cell.height}px;--digits:${roundPx(cell.fontSize)}px`)}>${cells}</span>`;
  };
  const symbol = () =>
    html`<svg viewBox="-10 -10 20 20" ${styled(glyph === 'request' ? `rotate:${Math.round(angle)}deg` : '')}>
      ${Object.entries(glyphs[glyph]).map(([style, d]) => svg`<path class="hw-${style}" d=${d} />`)}
    </svg>`;
  const labelElement =
    label === '' ? nothing : html`<span class="st-label" ?data-before=${isLabelOnLeft}>${label}</span>`;
  return html`<span class="st-mover epoch-${scene.epochColor}" role="button" tabindex="-1"
    aria-label=${[description, ...recordLabels, label].join(' ')} data-glyph=${glyph} ?data-held=${view.held}
    ?data-transfer=${view.transfer} ?data-selected=${isSelected(frame, entity)}
    ${styled(`translate:${roundPx(x)}px ${y}px`)} .scene=${scene}
    .interaction=${{ entity, tooltip: [description, ...fields].join('\n') }}>
    ${recordLabels.length > 0 ? records() : symbol()}${labelElement}
  </span>`;
}

function countdownRing(wait: WaitScene, { time }: Frame): TemplateResult {
  const { kind, x, y, radius, entity, description } = wait;
  const label = waitLabel(wait, time);
  return html`<span class="st-wait" role="button" tabindex="-1" aria-label=${`${description} ${label}`}
    data-kind=${kind}
    ${styled(rectStyle(rectAround({ x, y }, 2 * radius, 2 * radius)))} .interaction=${{ entity, tooltip: description }}>
    <svg>
      <circle cx="50%" cy="50%" r="50%" />
      <circle cx="50%" cy="50%" r="50%" pathLength="100"
        stroke-dasharray="${Math.round(remainingShare(wait, time) * 100)} 100" />
    </svg>
    ${label === '' ? nothing : html`<span class="st-label">${label}</span>`}
  </span>`;
}
