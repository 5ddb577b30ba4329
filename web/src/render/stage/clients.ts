// The clients of the stage, and the button that sends a record. `frame.live` means free play; a producer's `told` lists its
// records with their results.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Acks } from '../../model/intent';
import { isInternal } from '../../model/partition_name';
import type { ClientScene, ClientsScene } from '../../scene/stage/clients';
import type { ListedRecord, RecordLine } from '../../scene/stage/record_list';
import type { StageScene } from '../../scene/stage/scene';
import { boardText } from '../../text/board';
import { stageText as text } from '../../text/stage';
import { styled } from '../styled';
import { box, type RenderContext } from './parts';

type SendScene = NonNullable<ClientsScene['send']>;

export function clients(scene: StageScene, context: RenderContext): TemplateResult {
  return html`${sender(scene, context)}
    ${scene.results === null ? nothing : sendResults(scene.results, context)}
    ${repeat(scene.clients, ({ node }) => node, client)}`;
}

function client({ kind, node, name, lines, list = [], rect, highlighted, variant }: ClientScene): TemplateResult {
  return html`<div class="st-client" data-kind=${kind} data-look=${variant ?? nothing} ${styled(box(rect))}>
    <div role="button" tabindex="-1" title=${[name, ...lines].join(', ')} ?data-lit=${highlighted} .interaction=${{ entity: { kind, node } }}>
      <b>${name}</b> ${lines.map((line) => html`<span>${line}</span> `)}${list.map(recordLine)}
    </div>
  </div>`;
}

/** The send button with its choice of acks. It sends to the picked partition, else to the one in focus, else to the first. */
function sender({ send: place, headings }: StageScene, context: RenderContext): unknown {
  const { frame } = context;
  const names = headings.map(({ partition }) => partition.name).filter((name) => !isInternal(name));
  const partition = [frame.openPartition, ...frame.focus].find((name) => names.includes(name ?? '')) ?? names[0];
  if (place === null || partition === undefined) return nothing;
  const inputs = [box(place.rect), place.hasAcks, partition, frame.acks, frame.live, names.length];
  return guard(inputs, () => sendForm(place, partition, names.length > 1, context));
}

function sendForm(place: SendScene, partition: string, hasSeveralPartitions: boolean, { frame, send }: RenderContext) {
  const choice = (acks: Acks) => html`<label>
    <input type="radio" name="stage-acks" .checked=${live(acks === frame.acks)} @change=${() => send({ want: 'draft', change: { acks } })} />
    <b>${text.acks[acks]}</b> <span>${boardText.acks(acks)}</span>
  </label>`;
  // There is no response to lose with acks=0 or without a leader.
  const expectsResponse =
    frame.acks !== '0' && frame.board.partitions.some(({ name, leader }) => name === partition && leader !== null);
  const lose = () => expectsResponse && send({ want: 'send-record', partition, losesAnswer: true });
  return html`<div class="st-sender" ?data-live=${frame.live} ${styled(box(place.rect))}>
    <span class="st-sender-name">${hasSeveralPartitions ? text.producerTo(partition) : text.producer}</span>
    <button type="button" class="st-send" @click=${() => send({ want: 'send-record', partition })}>${text.send}</button>
    <div class="st-acks" role="radiogroup" aria-label=${text.waitFor} ?hidden=${!place.hasAcks}>
      <span aria-hidden="true">${text.waitFor}</span>${(['0', '1', 'all'] as const).map(choice)}
    </div>
    ${frame.live ? html`<button type="button" class="st-lose" title=${text.loseAnswerHint} aria-disabled=${!expectsResponse} @click=${lose}>${text.loseAnswer}</button>` : nothing}
  </div>`;
}

/** The results of the records sent with the send button. "Why?" asks about the newest one. */
function sendResults({ rect, list }: NonNullable<StageScene['results']>, { frame, send }: RenderContext): unknown {
  const all = frame.board.producers.flatMap(({ node, told = [] }) => told.map((one) => ({ ...one, node })));
  const last = all.sort((a, b) => a.act - b.act).at(-1);
  if (list.length === 0 || last === undefined) return nothing;
  const question = { kind: last.mark === 'lost' ? 'loss' : 'acknowledgement', producer: last.node, n: last.n } as const;
  return html`<div class="st-told" ${styled(box(rect))}>
    <b>${text.wasTold}</b> <button type="button" class="plain" @click=${() => send({ want: 'ask', question })}>${text.why}</button>
    ${list.map(recordLine)}
  </div>`;
}

function recordLine({ records, words, warns, gap }: RecordLine): TemplateResult {
  const chip = ({ name, shown, tone, mark, isDone }: ListedRecord) =>
    html`<i class="st-chip epoch-${tone ?? 'none'}" data-record-mark=${mark ?? nothing} data-name=${name} ?data-done=${isDone}>${shown}</i> `;
  return html`<p class="st-list" ?data-warns=${warns}>${gap === 'before' ? '…' : ''}${records.map(chip)}${words}${gap === 'after' ? '…' : ''} </p>`;
}
