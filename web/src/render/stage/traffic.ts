// Renders the stage's arrows, messages and countdown rings. Arrows change with the board; messages and rings are redrawn in every
// frame.

import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, svg, type TemplateResult } from 'lit/html.js';
import { positionAt } from '../../scene/message';
import { pointAlong, round, svgPath } from '../../scene/route';
import type { ArrowScene } from '../../scene/stage/arrows';
import type { StageLayout } from '../../scene/stage/layout';
import type { MessageScene } from '../../scene/stage/messages';
import type { StageScene } from '../../scene/stage/scene';
import type { WaitScene } from '../../scene/stage/waits';
import { glyphShapes, linkSymbols } from '../../scene/symbols';
import { remainingShare } from '../../scene/timer';
import { stageText as text } from '../../text/stage';
import { shapeNode } from '../nodes';
import { styled } from '../styled';
import { box, interactive, type RenderContext } from './parts';
import { recycled } from './recycled';

const byKey = ({ key }: { key: string }) => key;

export function arrows({ arrows, messages, layout }: StageScene, { targets }: RenderContext): TemplateResult {
  const label = ({ key, label, labelRect, phase, link, entity, description }: ArrowScene) =>
    html`<span class="st-fetch" role="button" tabindex="-1" aria-label=${description} data-phase=${phase} data-link=${link ?? nothing} ${styled(box(labelRect))} ${interactive({ entity }, targets, `fetch|${key}`)}>${label}</span>`;
  return html`<svg class="st-lines" aria-hidden="true">
      <path class="st-trail" d=${messages.map(({ hasTrail, route }) => (hasTrail ? svgPath(route) : '')).join('')} />
      ${repeat(arrows, byKey, (one) => arrow(one, layout.em / 16))}
    </svg>
    ${repeat(arrows, byKey, label)}`;
}

export function arrow(
  { route, phase, link, entity }: Pick<ArrowScene, 'route' | 'phase' | 'link' | 'thing'>,
  scale: number,
) {
  const [tip, sign, line] = [pointAlong(route, 1), pointAlong(route, 0.2), svgPath(route)];
  return svg`<g class="st-arrow" data-phase=${phase} data-link=${link ?? nothing} ${interactive({ entity })}>
    <path class="st-arrow-hit" d=${line} /><path class="st-arrow-line" d=${line} />
    <path class="st-arrow-head" d="M2 0L-10 -6V6Z" transform="translate(${round(tip.x)} ${round(tip.y)}) rotate(${round(tip.angle)}) scale(${scale})" />
    ${link === null ? nothing : svg`<g class="st-link" transform="translate(${round(sign.x)} ${round(sign.y)}) scale(${scale})"><circle r="11" /><path d=${linkSymbols[link]} /></g>`}
  </g>`;
}

export function motion({ messages, waits, layout }: StageScene, context: RenderContext): TemplateResult {
  return html`${recycled(waits, (one) => ring(one, context))}${recycled(messages, (one) => sprite(one, layout, context))}`;
}

function sprite(scene: MessageScene, layout: StageLayout, { frame, targets }: RenderContext): TemplateResult {
  const { key, glyph, recordLabels, cell, label } = scene;
  const { x, y, angle } = positionAt(scene, frame.time, frame.reducedMotion);
  const left = Math.min(x, scene.edge - Math.max(0, recordLabels.length - 0.5) * cell.width);
  const entity = { kind: 'message', key: scene.message } as const;
  const records = () =>
    html`<span class="st-cargo" ${styled(`--w:${cell.width}px;--h:${cell.height}px;--digits:${round(cell.text)}px`)}>${recordLabels.map((words, index) => html`<span class="st-record" data-name=${scene.names[index] ?? nothing} data-state=${scene.committed ? 'below' : 'above'}>${words}</span>`)}</span>`;
  const sign = () =>
    html`<svg viewBox="-10 -10 20 20" ${styled(glyph === 'request' ? `rotate:${Math.round(angle)}deg` : '')}>${guard([glyph], () => glyphShapes(glyph).map(shapeNode))}</svg>`;
  return html`<span class="st-mover epoch-${scene.tone}" role="button" tabindex="-1" aria-label=${[scene.description, ...recordLabels, label].join(' ')} data-glyph=${glyph} ?data-held=${scene.held} ?data-selected=${targets.isSelected(entity)}
    ${styled(`translate:${round(left)}px ${y}px`)} ${interactive({ entity }, targets, `way|${key}`)}>
    ${recordLabels.length > 0 ? records() : sign()}${label === '' ? nothing : html`<span class="st-label" ?data-before=${x > Math.max(layout.width / 2, layout.width - 18 * layout.em)}>${label}</span>`}
  </span>`;
}

function ring(wait: WaitScene, { frame: { time }, targets }: RenderContext): TemplateResult {
  const { key, kind, x, y, radius, entity, description } = wait;
  const label = kind === 'timer' ? `${wait.label} ${text.seconds(wait.until - time)}` : wait.label;
  return html`<span class="st-wait" role="button" tabindex="-1" aria-label=${`${description} ${label}`} data-kind=${kind}
    ${styled(box({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius }))} ${interactive({ entity }, targets, `way|${key}`)}>
    <svg><circle cx="50%" cy="50%" r="50%" /><circle cx="50%" cy="50%" r="50%" pathLength="100" stroke-dasharray="${Math.round(remainingShare(wait, time) * 100)} 100" /></svg>
    ${label === '' ? nothing : html`<span class="st-label">${label}</span>`}
  </span>`;
}
