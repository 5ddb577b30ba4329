// The entry point of the script for Internals, which loads when that layer is first switched on. It renders the lists
// of internal state and of messages in flight.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { type Frame, isSelected } from '../../scene/frame';
import type { StageScene } from '../../scene/parts/composer';
import * as internals from '../../scene/stage/internals';
import { layersLabels } from '../../text/labels/layers';
import { recycled } from './recycled';

export { default as style } from './internals.css?inline';
export const extensions = [internals.internalsExtension];

export function list(scene: StageScene): TemplateResult {
  const labels = layersLabels(scene.plan.frame.words);
  const { frame } = scene.plan;
  const traffic = internals.messageEntriesOf(scene);
  return html`<section class="st-internals" tabindex="0" aria-label=${labels.title}>
    <ul>${recycled(internals.stateEntriesOf(scene), (entry) => line(entry, frame))}</ul>
    <div>
      <b>${labels.messagesHeading}</b>${traffic.length === 0 ? `: ${labels.noMessages}` : nothing}
      <ul class="st-traffic">${recycled(traffic, (entry) => line(entry, frame))}</ul>
    </div>
  </section>`;
}

function line({ entity, name, details }: internals.ListEntry, frame: Frame): TemplateResult {
  if (entity === null) return html`<li><span><b>${name}</b> ${details}</span></li>`;
  return html`<li><span role="button" tabindex="-1" ?data-selected=${isSelected(frame, entity)}
    .interaction=${{ entity }}><b>${name}</b> ${details}</span></li>`;
}
