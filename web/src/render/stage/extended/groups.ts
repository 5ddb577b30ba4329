// Renders the cards of consumer groups, the marks on logs (labels that a line, the stem, joins to an offset), and the
// buttons of transactions. Group members are rendered with the other clients. `.interaction` tells input.ts what a node
// stands for.

import { repeat } from 'lit/directives/repeat.js';
import { html, nothing } from 'lit/html.js';
import type { Entity } from '../../../model/subjects/entity';
import { isSelected } from '../../../scene/frame';
import type { GroupScene } from '../../../scene/stage/extended/groups';
import type { MarkScene } from '../../../scene/stage/extended/marks';
import type { ExtendedScene } from '../../../scene/stage/extended/scene';
import { labelFor } from '../../../text/label_file';
import { groupWords } from '../../../text/labels/group';
import { transactionWords } from '../../../text/labels/transaction';
import { styled } from '../../styled';
import { type RenderContext, rectStyle } from '../parts';
import { why } from './quorum';

export function groups(scene: ExtendedScene, context: RenderContext): unknown {
  const { send, frame } = context;
  const group = ({ group: { name }, card, head, title, lag, question, status, isWarning, addButton }: GroupScene) => {
    const entity: Entity = { kind: 'group', name };
    return html`<div class="st-group" role="group" aria-label=${title} ${styled(rectStyle(card))}>
      <div class="st-group-head" ${styled(rectStyle(head, card))}>
        <b role="button" tabindex="-1" title=${title} aria-haspopup=${frame.canAct ? 'dialog' : nothing}
          ?data-selected=${isSelected(frame, entity)} .interaction=${{ entity }}>${title}</b>
        <span class="st-lag">${lag}
          ${question === undefined ? nothing : why(question, groupWords.whyLag({ name }), context)}</span>
        <span class="st-group-status"
          ?data-warns=${isWarning}>${status.map((line) => html`<span>${line}</span> `)}</span>
      </div>
      ${
        addButton === null
          ? nothing
          : html`<button type="button" class="st-add" ${styled(rectStyle(addButton.rect, card))}
            @click=${() => send({ kind: 'act', line: addButton.lines })}>${groupWords.addMember}</button>`
      }
    </div>`;
  };
  return repeat(scene.groups, ({ group: { name } }) => name, group);
}

export function marks(scene: ExtendedScene, { send }: RenderContext): unknown {
  const mark = ({ kind, label, description, rect, stem, question }: MarkScene) =>
    html`${stem === null ? nothing : html`<span class="st-stem" data-mark=${kind} ${styled(rectStyle(stem))}></span>`}
      <span class="st-mark" role="button" tabindex="-1" aria-label=${description} data-mark=${kind}
        ${styled(rectStyle(rect))}
        .interaction=${{ onActivate: () => send({ kind: 'ask', question }) }}>${label}</span>`;
  return repeat(scene.marks, ({ key }) => key, mark);
}

export function transactionButtons({ buttons }: ExtendedScene, { send }: RenderContext): unknown {
  return buttons.map(
    ({ node, controls, rect }) =>
      html`<div class="st-buttons" ${styled(rectStyle(rect))}>${controls.map(({ command, line }) => {
        const label = labelFor(transactionWords.buttons, command.replace('transaction ', '')) ?? command;
        return html`<button type="button" class="st-verb"
          aria-label=${transactionWords.buttonLabel({ verb: label, node })}
          @click=${() => send({ kind: 'act', line })}>${label}</button>`;
      })}</div>`,
  );
}
