// Arrows, messages and rings of the stage. Arrows change with the board; messages and rings are drawn for every frame.

import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, svg, type TemplateResult } from 'lit/html.js';
import { spot } from '../../scene/message';
import { along, path, round } from '../../scene/route';
import { glyphShapes, linkSigns } from '../../scene/sign';
import type { ArrowScene } from '../../scene/stage/arrows';
import type { StageLayout } from '../../scene/stage/layout';
import type { MoverScene } from '../../scene/stage/movers';
import type { StageScene } from '../../scene/stage/scene';
import type { WaitScene } from '../../scene/stage/waits';
import { remaining } from '../../scene/timer';
import { stageText as text } from '../../text/stage';
import { shapeNode } from '../nodes';
import { styled } from '../styled';
import { box, type Drawing, means } from './parts';
import { recycled } from './recycled';

const byKey = ({ key }: { key: string }) => key;

export function arrows({ arrows, movers, layout }: StageScene, { stops }: Drawing): TemplateResult {
  const label = ({ key, label, labelRect, phase, link, thing, said }: ArrowScene) =>
    html`<span class="st-fetch" role="button" tabindex="-1" aria-label=${said} data-phase=${phase} data-link=${link ?? nothing} ${styled(box(labelRect))} ${means({ thing }, stops, `fetch|${key}`)}>${label}</span>`;
  return html`<svg class="st-lines" aria-hidden="true">
      <path class="st-trail" d=${movers.map(({ hasTrail, way }) => (hasTrail ? path(way) : '')).join('')} />
      ${repeat(arrows, byKey, (one) => arrow(one, layout.em / 16))}
    </svg>
    ${repeat(arrows, byKey, label)}`;
}

export function arrow(
  { way, phase, link, thing }: Pick<ArrowScene, 'way' | 'phase' | 'link' | 'thing'>,
  scale: number,
) {
  const [tip, sign, line] = [along(way, 1), along(way, 0.2), path(way)];
  return svg`<g class="st-arrow" data-phase=${phase} data-link=${link ?? nothing} ${means({ thing })}>
    <path class="st-arrow-hit" d=${line} /><path class="st-arrow-line" d=${line} />
    <path class="st-arrow-head" d="M2 0L-10 -6V6Z" transform="translate(${round(tip.x)} ${round(tip.y)}) rotate(${round(tip.turn)}) scale(${scale})" />
    ${link === null ? nothing : svg`<g class="st-link" transform="translate(${round(sign.x)} ${round(sign.y)}) scale(${scale})"><circle r="11" /><path d=${linkSigns[link]} /></g>`}
  </g>`;
}

export function motion({ movers, waits, layout }: StageScene, drawing: Drawing): TemplateResult {
  return html`${recycled(waits, (one) => ring(one, drawing))}${recycled(movers, (one) => mover(one, layout, drawing))}`;
}

function mover(scene: MoverScene, layout: StageLayout, { frame, stops }: Drawing): TemplateResult {
  const { key, glyph, cargo, cell, label } = scene;
  const { x, y, turn } = spot(scene, frame.time, frame.reducedMotion);
  const left = Math.min(x, scene.edge - Math.max(0, cargo.length - 0.5) * cell.width);
  const thing = { kind: 'message', key: scene.message } as const;
  const records = () =>
    html`<span class="st-cargo" ${styled(`--w:${cell.width}px;--h:${cell.height}px;--digits:${round(cell.text)}px`)}>${cargo.map((words, index) => html`<span class="st-record" data-name=${scene.names[index] ?? nothing} data-state=${scene.committed ? 'below' : 'above'}>${words}</span>`)}</span>`;
  const sign = () =>
    html`<svg viewBox="-10 -10 20 20" ${styled(glyph === 'request' ? `rotate:${Math.round(turn)}deg` : '')}>${guard([glyph], () => glyphShapes(glyph, 0).map(shapeNode))}</svg>`;
  return html`<span class="st-mover epoch-${scene.tone}" role="button" tabindex="-1" aria-label=${[scene.said, ...cargo, label].join(' ')} data-glyph=${glyph} ?data-held=${scene.held} ?data-selected=${stops.isSelected(thing)}
    ${styled(`translate:${round(left)}px ${y}px`)} ${means({ thing }, stops, `way|${key}`)}>
    ${cargo.length > 0 ? records() : sign()}${label === '' ? nothing : html`<span class="st-label" ?data-before=${x > Math.max(layout.width / 2, layout.width - 18 * layout.em)}>${label}</span>`}
  </span>`;
}

function ring(wait: WaitScene, { frame: { time }, stops }: Drawing): TemplateResult {
  const { key, kind, x, y, radius, thing, said } = wait;
  const label = kind === 'timer' ? `${wait.label} ${text.seconds(wait.until - time)}` : wait.label;
  return html`<span class="st-wait" role="button" tabindex="-1" aria-label=${`${said} ${label}`} data-kind=${kind}
    ${styled(box({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius }))} ${means({ thing }, stops, `way|${key}`)}>
    <svg><circle cx="50%" cy="50%" r="50%" /><circle cx="50%" cy="50%" r="50%" pathLength="100" stroke-dasharray="${Math.round(remaining(wait, time) * 100)} 100" /></svg>
    ${label === '' ? nothing : html`<span class="st-label">${label}</span>`}
  </span>`;
}
