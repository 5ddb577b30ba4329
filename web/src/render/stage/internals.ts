// Where the script for the stage's layer of internals begins. The stage fetches it when the layer is first switched on.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { round } from '../../scene/route';
import { type BandScene, bandsOf, type Fact, factsOf, trafficOf, withInternals } from '../../scene/stage/internals';
import type { StageScene } from '../../scene/stage/scene';
import { internalsText as text } from '../../text/internals';
import { styled } from '../styled';
import { box, type Drawing, means } from './parts';
import { recycled } from './recycled';
import type { Staging } from './stage_view';

export { default as style } from './internals.css?inline';

/** The same stage, with the layer on top. */
export function layered({ cast, scene, more }: Staging): Staging {
  return {
    cast,
    scene: (frame, room) => withInternals(scene(frame, room), frame),
    more: (shown, drawing) => html`${more?.(shown, drawing)}${layer(shown, drawing)}`,
  };
}

function layer(scene: StageScene, drawing: Drawing): TemplateResult {
  const traffic = trafficOf(scene, drawing.frame);
  return html`${bandsOf(scene, drawing.frame).map(band)}
    <section class="st-internals" tabindex="0" aria-label=${text.internals}>
      <ul>${recycled(factsOf(scene, drawing.frame), (one) => line(one, drawing))}</ul>
      <div>
        <b>${text.onTheWay}</b>${traffic.length === 0 ? `: ${text.nothingOnTheWay}` : nothing}
        <ul class="st-traffic">${recycled(traffic, (one) => line(one, drawing))}</ul>
      </div>
    </section>`;
}

/** A screen reader has all of it in the replica's own label. */
function band({ panel: { partition, replica }, rect, known, said, reach, offsets }: BandScene): TemplateResult {
  const thing = { kind: 'replica', partition: partition.name, broker: replica.broker } as const;
  return html`<div class="st-band" aria-hidden="true" ?data-counts=${replica.counts} ${styled(box(rect))} ${means({ thing, said: `${said}\n${offsets}`.trim() })}>
    ${reach === null ? nothing : html`<i ${styled(`width:${round(reach)}px`)}></i>`}<span>${known}</span><span>${offsets}</span>
  </div>`;
}

function line({ key, thing, name, words }: Fact, { stops }: Drawing): TemplateResult {
  if (thing === null) return html`<li><span><b>${name}</b> ${words}</span></li>`;
  return html`<li><span role="button" tabindex="-1" ?data-selected=${stops.isSelected(thing)} ${means({ thing }, stops, `internals|${key}`)}><b>${name}</b> ${words}</span></li>`;
}
