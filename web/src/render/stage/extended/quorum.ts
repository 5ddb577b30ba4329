// Renders the controllers (voters) of a quorum and their fetch arrows. Each controller is a card with its metadata log.
// A screen reader gets a card's description instead of the log. `.interaction` tells input.ts what a node stands for.

import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Question } from '../../../engine/view';
import type { Entity } from '../../../model/subjects/entity';
import { isSelected } from '../../../scene/frame';
import { right } from '../../../scene/geometry';
import type { BatchScene, VoterScene } from '../../../scene/stage/extended/quorum';
import type { ExtendedScene } from '../../../scene/stage/extended/scene';
import { quorumWords as text } from '../../../text/labels/quorum';
import { stageWords } from '../../../text/labels/stage';
import { styled } from '../../styled';
import { type RenderContext, rectStyle } from '../parts';
import { commandButtons } from '../rows';
import { arrow } from '../traffic';

const HIGH_WATERMARK_GAP_PX = 2;

export const why = (question: Question, label: string, { send }: RenderContext) =>
  html`<button type="button" class="st-why" aria-label=${label}
    @click=${() => send({ kind: 'ask', question })}>${stageWords.why}</button>`;

export function quorum({ quorum, quorumArrows, layout }: ExtendedScene, context: RenderContext): unknown {
  if (quorum === null) return nothing;
  const { rect, title, stateLabel, isWarning } = quorum.heading;
  return html`<div class="st-quorum" role="group" aria-label=${text.controllers} data-place=${quorum.placement}>
    <div class="st-heading" ${styled(rectStyle(rect))}>
      <b>${title}</b> <span class="st-quorum-state" ?data-warns=${isWarning}>${stateLabel}</span>
      ${isWarning && context.frame.canAct ? why({ kind: 'quorum' }, text.whyState, context) : nothing}
    </div>
    ${quorum.voters.map((voterScene) => voter(voterScene, context))}
    <svg class="st-lines" aria-hidden="true">${quorumArrows.map((line) => arrow(line, layout.em))}</svg>
  </div>`;
}

function voter(scene: VoterScene, context: RenderContext): TemplateResult {
  const { controller, card, lastCommittedCell, note } = scene;
  const { node } = controller;
  const { frame, send } = context;
  const entity: Entity = { kind: 'controller', node };
  const batch = ({ rect, lines, epochColor, state, isDoomed, description }: BatchScene) => {
    const interaction = { tooltip: description, onActivate: () => send({ kind: 'select', entity }) };
    return html`<span class="st-record st-batch epoch-${epochColor}" data-state=${state} ?data-doomed=${isDoomed}
      ${styled(rectStyle(rect, card))}
      .interaction=${interaction}><span>${lines[0]}</span><b>${lines[1]}</b></span>`;
  };
  return html`<div class="st-row st-voter epoch-${scene.epochColor}" data-controller=${node}
    data-state=${controller.state} data-role=${scene.member.role ?? nothing}
    ?data-active=${scene.isWorking} ?data-lit=${scene.isHighlighted} ${styled(rectStyle(card))}>
    <div class="st-voter-head" ${styled(rectStyle(scene.head, card))}>
      <span class="st-who" role="button" tabindex="-1" aria-haspopup=${frame.canAct ? 'dialog' : nothing}
        aria-description=${scene.description}
        ?data-selected=${isSelected(frame, entity)} .interaction=${{ entity }}>
        <span class="st-name">${scene.name}</span>
        <span class="st-voter-role" ?data-warns=${scene.isWarning}>${scene.role}</span>
      </span>
      ${commandButtons(scene.controls, node, context)}
    </div>
    <div aria-hidden="true">
      ${repeat(scene.batches, ({ index }) => index, batch)}
      ${
        lastCommittedCell === null
          ? nothing
          : html`<span class="st-flag"
            ${styled(
              `--h:${lastCommittedCell.height}px;--top:${lastCommittedCell.y - card.y}px;` +
                `translate:${right(lastCommittedCell) + HIGH_WATERMARK_GAP_PX - card.x}px`,
            )}></span>`
      }
      ${
        note === null
          ? nothing
          : html`<span class="st-voter-note" ?data-warns=${note.isWarning}
            ${styled(rectStyle(note.rect, card))}>${note.label}</span>`
      }
    </div>
  </div>`;
}
