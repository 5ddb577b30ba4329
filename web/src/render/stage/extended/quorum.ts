// Renders the controllers (voters) of a quorum and their fetch arrows (wires). A screen reader gets each card as one sentence.

import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Question } from '../../../engine/question';
import type { Entity } from '../../../model/entity';
import { isSelected } from '../../../scene/frame';
import { right } from '../../../scene/geometry';
import type { BatchScene, VoterScene } from '../../../scene/stage/extended/quorum';
import type { ExtendedScene } from '../../../scene/stage/extended/scene';
import { quorumText as text } from '../../../text/quorum_stage';
import { stageText } from '../../../text/stage';
import { styled } from '../../styled';
import { box, type RenderContext } from '../parts';
import { verbButton } from '../rows';
import { arrow } from '../traffic';

export const why = (question: Question, label: string, { send }: RenderContext) =>
  html`<button type="button" class="st-why" aria-label=${label} @click=${() => send({ want: 'ask', question })}>${stageText.why}</button>`;

export function quorum({ quorum, wires, layout }: ExtendedScene, context: RenderContext): unknown {
  if (quorum === null) return nothing;
  const { rect, title, facts, warns } = quorum.heading;
  return html`<div class="st-quorum" role="group" aria-label=${text.controllers} data-place=${quorum.place}>
    <div class="st-heading" ${styled(box(rect))}>
      <b>${title}</b> <span class="st-quorum-state" ?data-warns=${warns}>${facts}</span>
      ${warns && context.frame.canAct ? why({ kind: 'quorum' }, text.whyState, context) : nothing}
    </div>
    ${quorum.voters.map((one) => voter(one, context))}
    <svg class="st-lines" aria-hidden="true">${wires.map((wire) => arrow(wire, layout.em / 18))}</svg>
  </div>`;
}

function voter(scene: VoterScene, context: RenderContext): TemplateResult {
  const { controller, card, flagAfter, note } = scene;
  const { node } = controller;
  const { frame, send } = context;
  const entity: Entity = { kind: 'controller', node };
  const batch = ({ rect, words, tone, state, doomed, description }: BatchScene) =>
    html`<span class="st-record st-batch epoch-${tone}" data-state=${state} ?data-doomed=${doomed} ${styled(box(rect, card))}
      .interaction=${{ tooltip: description, onActivate: () => send({ want: 'select', entity }) }}><span>${words[0]}</span><b>${words[1]}</b></span>`;
  return html`<div class="st-row st-voter epoch-${scene.tone}" data-controller=${node} data-state=${controller.state} data-role=${scene.member.role ?? nothing}
    ?data-active=${scene.isWorking} ?data-lit=${scene.highlighted} ${styled(box(card))}>
    <div class="st-voter-head" ${styled(box(scene.head, card))}>
      <span class="st-who" role="button" tabindex="-1" aria-haspopup=${frame.canAct ? 'dialog' : nothing} aria-description=${scene.description}
        ?data-selected=${isSelected(frame, entity)} .interaction=${{ entity }}>
        <span class="st-name">${scene.name}</span>
        <span class="st-voter-role" ?data-warns=${scene.warns}>${scene.role}</span>
      </span>
      ${verbButton(scene.verb, node, context)}
    </div>
    <div aria-hidden="true">
      ${repeat(scene.batches, ({ index }) => index, batch)}
      ${flagAfter === null ? nothing : html`<span class="st-flag" ${styled(`--h:${flagAfter.height}px;--top:${flagAfter.y - card.y}px;translate:${right(flagAfter) + 2 - card.x}px`)}></span>`}
      ${note === null ? nothing : html`<span class="st-voter-note" ?data-warns=${note.warns} ${styled(box(note.rect, card))}>${note.words}</span>`}
    </div>
  </div>`;
}
