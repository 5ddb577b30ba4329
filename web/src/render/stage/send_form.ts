// Renders the send button with its choice of acks and *Keep sending*, in the place that the producer's card keeps for
// it.

import { live } from 'lit/directives/live.js';
import { html, nothing } from 'lit/html.js';
import { isSendingSteadily } from '../../model/playback/free_play';
import type { Send } from '../../model/store/intent';
import type { Acks } from '../../model/subjects/draft';
import type { StageScene } from '../../scene/parts/composer';
import { priceKind, remarkOnChoice } from '../../scene/parts/price';
import { offersSteadySending, sendsByKey } from '../../scene/parts/selection';
import { buttonHeight } from '../../scene/parts/sizes';
import { acksNames } from '../../text/board';
import { boardLabels } from '../../text/labels/board';
import { stageLabels } from '../../text/labels/stage';
import { styled } from '../styled';

export function sendForm({ plan, form, plan: { frame }, layout }: StageScene, send: Send): unknown {
  const { words } = plan.frame;
  const labels = stageLabels(words);
  if (form === null) return nothing;
  const { rect, partition } = form;
  const height = buttonHeight(layout.em);
  const choice = (acks: Acks) => {
    const price = remarkOnChoice(frame, acks);
    // The time keeps changing, so it describes the choice and is no part of its name.
    return html`<label ?data-chosen=${acks === frame.acks} ?data-priced=${!!price?.description}>
      <input type="radio" name="stage-acks" aria-describedby="stage-price-${acks}" .checked=${live(acks === frame.acks)}
        @change=${() => send({ kind: 'draft', change: { acks } })} />
      <b>${labels.acks[acksNames[acks]]}</b> <span>${boardLabels(words).acks({ acks })}</span>
      <i class="st-price" aria-hidden="true" title=${price?.description ?? nothing} ?data-stalled=${price?.isStalled}
        data-verdict=${price?.verdict ?? nothing}>${price?.text ?? nothing}</i>
    </label><i id="stage-price-${acks}" hidden>${price?.description}</i>`;
  };
  const kind = priceKind(frame);
  const byKey = sendsByKey(frame) && { byKey: true };
  const isOn = frame.queuedSending ?? isSendingSteadily(frame.board);
  const keepSending = html`<button type="button" class="st-keep-sending" role="switch" aria-checked=${isOn}
    title=${labels.keepSendingHint} @click=${() => send({ kind: 'keep-sending', isOn: !isOn })}
    >${labels.keepSending}</button>`;
  return html`<div class="st-sender"
    ${styled(`left:${rect.x}px;top:${rect.y}px;width:${rect.width}px;height:${rect.height}px`)}>
    <div class="st-sending">
      <button type="button" class="st-send" ${styled(`height:${height}px`)}
        @click=${() => send({ kind: 'send-record', partition, ...byKey })}>${labels.send}</button>
      ${offersSteadySending(frame) ? keepSending : nothing}
    </div>
    <div class="st-acks" role="radiogroup" aria-label=${labels.waitFor}>
      <span aria-hidden="true">${labels.waitFor}</span>${(['0', '1', 'all'] as const).map(choice)}
      <span class="st-price-kind" aria-hidden="true" ?hidden=${!kind}>${kind && labels.ackTimeKind[kind]}</span>
    </div>
  </div>`;
}
