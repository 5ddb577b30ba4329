// The clients of the stage, and the button that sends a record.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Acks } from '../../model/intent';
import { isInternal } from '../../model/partition_name';
import type { Rect } from '../../scene/geometry';
import type { ClientScene } from '../../scene/stage/clients';
import type { StageScene } from '../../scene/stage/scene';
import { boardText } from '../../text/board';
import { say } from '../../text/messages';
import { stageText as text } from '../../text/stage';
import { styled } from '../styled';
import { box, type Drawing, means } from './parts';

export function clients(scene: StageScene, drawing: Drawing): TemplateResult {
  return html`${sender(scene, drawing)}
    ${scene.outcome === null ? nothing : outcome(scene.outcome, drawing)}
    ${repeat(
      scene.clients,
      ({ node }) => node,
      (one) => client(one, drawing),
    )}`;
}

function client({ kind, node, name, lines, rect, lit, look }: ClientScene, { stops }: Drawing): TemplateResult {
  return html`<div class="st-client" data-kind=${kind} data-look=${look ?? nothing} ${styled(box(rect))}>
    <div role="button" tabindex="-1" title=${[name, ...lines].join(', ')} ?data-lit=${lit} ${means({ thing: { kind, node } }, stops, `${kind}|${node}`)}>
      <b>${name}</b> ${lines.map((line) => html`<span>${line}</span> `)}
    </div>
  </div>`;
}

function sender({ send: place, headings }: StageScene, drawing: Drawing): unknown {
  const { frame } = drawing;
  const names = headings.map(({ partition }) => partition.name).filter((name) => !isInternal(name));
  const partition = [frame.openPartition, ...frame.focus].find((name) => names.includes(name ?? '')) ?? names[0];
  if (place === null || partition === undefined) return nothing;
  const inputs = [box(place.rect), place.hasAcks, partition, frame.acks, frame.live];
  return guard(inputs, () => sendForm(place, partition, drawing));
}

function sendForm(place: NonNullable<StageScene['send']>, partition: string, { frame, send }: Drawing): TemplateResult {
  const choice = (acks: Acks) => html`<label>
    <input type="radio" name="stage-acks" .checked=${live(acks === frame.acks)} @change=${() => send({ want: 'draft', change: { acks } })} />
    <b>${text.acks[acks]}</b> <span>${boardText.acks(acks)}</span>
  </label>`;
  return html`<div class="st-sender" ?data-live=${frame.live} ${styled(box(place.rect))}>
    <span class="st-sender-name">${text.producer}</span>
    <button type="button" class="st-send" @click=${() => send({ want: 'send-record', partition })}>${text.send}</button>
    <div class="st-acks" role="radiogroup" aria-label=${text.waitFor} ?hidden=${!place.hasAcks}>
      <span aria-hidden="true">${text.waitFor}</span>${(['0', '1', 'all'] as const).map(choice)}
    </div>
  </div>`;
}

function outcome(rect: Rect, { frame: { outcome }, send }: Drawing): TemplateResult | typeof nothing {
  if (outcome === null) return nothing;
  const question = {
    kind: outcome.lost ? 'loss' : 'acknowledgement',
    producer: outcome.producer,
    n: outcome.n,
  } as const;
  return html`<p class="st-outcome" ?data-warns=${outcome.warns} ${styled(box(rect))}>${say(outcome.words)}
    <button type="button" class="plain" @click=${() => send({ want: 'ask', question })}>${text.why}</button></p>`;
}
