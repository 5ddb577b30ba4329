// Renders the clients of the stage, and the form that sends a record. A client lists its records as chips: small boxes
// with their names. A `…Scene` is a laid-out part. `.interaction` tells input.ts what a node stands for.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Acks } from '../../model/subjects/draft';
import { isInternal } from '../../model/subjects/partition_name';
import type { ClientScene, ClientsScene } from '../../scene/stage/clients';
import type { ListedRecord, RecordLine } from '../../scene/stage/record_list';
import type { StageScene } from '../../scene/stage/scene';
import { acksNames } from '../../text/board';
import { boardWords } from '../../text/labels/board';
import { stageWords as text } from '../../text/labels/stage';
import { styled } from '../styled';
import { type RenderContext, rectStyle } from './parts';

type SendScene = NonNullable<ClientsScene['sendForm']>;
type SendResults = NonNullable<ClientsScene['sendResults']>;

export function clients(scene: StageScene, context: RenderContext): TemplateResult {
  return html`${guardedSendForm(scene, context)}
    ${scene.sendResults === null ? nothing : sendResults(scene.sendResults, context)}
    ${repeat(scene.clients, ({ node }) => node, client)}`;
}

function client({ kind, node, name, lines, recordLines = [], rect, isHighlighted, variant }: ClientScene) {
  return html`<div class="st-client" data-kind=${kind} data-variant=${variant ?? nothing} ${styled(rectStyle(rect))}>
    <div role="button" tabindex="-1" title=${[name, ...lines].join(', ')} ?data-lit=${isHighlighted}
      .interaction=${{ entity: { kind, node } }}>
      <b>${name}</b> ${lines.map((line) => html`<span>${line}</span> `)}${recordLines.map(recordLine)}
    </div>
  </div>`;
}

/** Picks the partition for `sendForm`, and redraws that only if its inputs change. */
function guardedSendForm({ sendForm: form, headings }: StageScene, context: RenderContext): unknown {
  const { frame } = context;
  const names = headings.map(({ partition }) => partition.name).filter((name) => !isInternal(name));
  // The one that the user opened, else one that the caption or the user's last act is about (`focus`), else the first.
  const partition = [frame.openPartition, ...frame.focus].find((name) => names.includes(name ?? '')) ?? names[0];
  if (form === null || partition === undefined) return nothing;
  const redrawInputs = [rectStyle(form.rect), form.hasAcks, partition, frame.acks, frame.isFreePlay, names.length];
  return guard(redrawInputs, () => sendForm(form, partition, names.length > 1, context));
}

/**
 * The send button with its choice of acks. `send` passes any request of the user to the page's model, not only a
 * record.
 */
function sendForm(form: SendScene, partition: string, hasSeveralPartitions: boolean, { frame, send }: RenderContext) {
  const choice = (acks: Acks) => html`<label>
    <input type="radio" name="stage-acks" .checked=${live(acks === frame.acks)}
      @change=${() => send({ kind: 'draft', change: { acks } })} />
    <b>${text.acks[acksNames[acks]]}</b> <span>${boardWords.acks({ acks })}</span>
  </label>`;
  // There is no response to lose with acks=0 or without a leader.
  const expectsResponse =
    frame.acks !== '0' && frame.board.partitions.some(({ name, leader }) => name === partition && leader !== null);
  const sendAndLoseResponse = () => expectsResponse && send({ kind: 'send-record', partition, losesAnswer: true });
  // `data-live` makes the form prominent in free play (see clients.css). It is unrelated to Lit's `live`.
  return html`<div class="st-sender" ?data-live=${frame.isFreePlay} ${styled(rectStyle(form.rect))}>
    <span class="st-sender-name">${hasSeveralPartitions ? text.producerTo({ partition }) : text.producer}</span>
    <button type="button" class="st-send" @click=${() => send({ kind: 'send-record', partition })}>${text.send}</button>
    <div class="st-acks" role="radiogroup" aria-label=${text.waitFor} ?hidden=${!form.hasAcks}>
      <span aria-hidden="true">${text.waitFor}</span>${(['0', '1', 'all'] as const).map(choice)}
    </div>
    ${
      frame.isFreePlay
        ? html`<button type="button" class="st-lose" title=${text.loseAnswerHint} aria-disabled=${!expectsResponse}
          @click=${sendAndLoseResponse}>${text.loseAnswer}</button>`
        : nothing
    }
  </div>`;
}

/** The results of the records sent with the send button. "Why?" asks about the newest one. */
function sendResults({ rect, recordLines }: SendResults, { frame, send }: RenderContext): unknown {
  // `told` lists what a producer was told about each record. In an entry, `act` is the position in the run at which the
  // record was sent, and `n` is the record's number among those of its producer.
  const results = frame.board.producers.flatMap(({ node, told = [] }) => told.map((result) => ({ ...result, node })));
  const last = results.sort((a, b) => a.act - b.act).at(-1);
  if (recordLines.length === 0 || last === undefined) return nothing;
  const question = { kind: last.mark === 'lost' ? 'loss' : 'acknowledgement', producer: last.node, n: last.n } as const;
  return html`<div class="st-told" ${styled(rectStyle(rect))}>
    <b>${text.wasTold}</b>
    <button type="button" class="plain" @click=${() => send({ kind: 'ask', question })}>${text.why}</button>
    ${recordLines.map(recordLine)}
  </div>`;
}

function recordLine({ records, label, isWarning, ellipsis }: RecordLine): TemplateResult {
  // `mark` flags a fate such as 'lost' or 'duplicate'. `isDone` fills the chip: the record was written or, by a
  // consumer, read.
  const chip = ({ name, shortName, epochColor, mark, isDone }: ListedRecord) =>
    html`<i class="st-chip epoch-${epochColor ?? 'none'}" data-record-mark=${mark ?? nothing} data-name=${name}
      ?data-done=${isDone}>${shortName}</i> `;
  const before = ellipsis === 'before' ? '…' : '';
  const after = ellipsis === 'after' ? '…' : '';
  return html`<p class="st-list" ?data-warns=${isWarning}>${before}${records.map(chip)}${label}${after} </p>`;
}
