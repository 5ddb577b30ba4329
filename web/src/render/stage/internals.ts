// Renders the stage's Internals layer: a band of details below each log, and lists of internal state and of messages in
// flight. This is the entry point of a script that loads when the layer is first switched on.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isSelected } from '../../scene/frame';
import { roundPx } from '../../scene/route';
import * as internals from '../../scene/stage/internals';
import type { StageScene } from '../../scene/stage/scene';
import { internalsWords as text } from '../../text/labels/internals';
import { styled } from '../styled';
import { type RenderContext, rectStyle, type StageBuilder } from './parts';
import { recycled } from './recycled';

export { default as style } from './internals.css?inline';

/** Wraps the stage's builder so that it also draws the layer. */
export const extend = ({ contents, scene, drawLayers }: StageBuilder): StageBuilder => ({
  contents,
  scene: (layout) => internals.withInternals(scene(layout)),
  drawLayers: (builtScene, context) => html`${drawLayers?.(builtScene, context)}${layer(builtScene, context)}`,
});

function layer(scene: StageScene, context: RenderContext): TemplateResult {
  const traffic = internals.messageEntriesOf(scene);
  return html`${scene.panels.map(internals.bandOf).map(band)}
    <section class="st-internals" tabindex="0" aria-label=${text.title}>
      <ul>${recycled(internals.stateEntriesOf(scene), (entry) => line(entry, context))}</ul>
      <div>
        <b>${text.messagesHeading}</b>${traffic.length === 0 ? `: ${text.noMessages}` : nothing}
        <ul class="st-traffic">${recycled(traffic, (entry) => line(entry, context))}</ul>
      </div>
    </section>`;
}

/**
 * A band says what the leader knows of a replica, and its offsets. Screen readers skip it: the replica's label has the
 * same facts.
 */
function band({ panel, rect, leaderKnowledge, description, knownOffsetX, offsets }: internals.BandScene) {
  const { partition, replica } = panel;
  const entity = { kind: 'replica', partition: partition.name, broker: replica.broker } as const;
  const bar = knownOffsetX === null ? nothing : html`<i ${styled(`width:${roundPx(knownOffsetX)}px`)}></i>`;
  return html`<div class="st-band" aria-hidden="true" ?data-counts=${replica.counts} ${styled(rectStyle(rect))}
    .interaction=${{ entity, tooltip: `${description}\n${offsets}`.trim() }}>
    ${bar}<span>${leaderKnowledge}</span><span>${offsets}</span>
  </div>`;
}

function line({ entity, name, details }: internals.ListEntry, { frame }: RenderContext): TemplateResult {
  if (entity === null) return html`<li><span><b>${name}</b> ${details}</span></li>`;
  return html`<li><span role="button" tabindex="-1" ?data-selected=${isSelected(frame, entity)}
    .interaction=${{ entity }}><b>${name}</b> ${details}</span></li>`;
}
