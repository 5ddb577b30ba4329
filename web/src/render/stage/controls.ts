// The controls on the stage in free play, the mode without a story to follow: steppers (− and + buttons) for the
// topic's settings, and buttons at each fetch arrow that slow, cut or heal its connection (link). `send` passes a
// request to the page's model.

import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Stepper } from '../../engine/view';
import type { Intent, Send } from '../../model/store/intent';
import { isInternal } from '../../model/subjects/partition_name';
import type { ArrowScene } from '../../scene/stage/arrows';
import type { StageScene } from '../../scene/stage/scene';
import { stageWords as text } from '../../text/labels/stage';
import { styled } from '../styled';
import { type RenderContext, rectStyle } from './parts';

export function topicControls({ layout, headings }: StageScene, { frame, send }: RenderContext): unknown {
  const topic = headings.find(({ partition }) => !isInternal(partition.name))?.partition.topic;
  if (layout.topicBar === null || topic === undefined) return nothing;
  const steppers = frame.board.freePlay?.topics.find((controls) => controls.topic === topic)?.steppers;
  return html`<div class="st-topic" role="group" aria-label=${text.topic({ name: topic })}
    ${styled(rectStyle(layout.topicBar))}>
    ${steppers?.map((setting) => stepper(setting, send))}
  </div>`;
}

/** A button at its limit stays focusable, so that the keyboard does not lose its place. */
function stepper({ name, value, decrease, increase }: Stepper, send: Send): TemplateResult {
  const button = (symbol: string, label: string, intent: Intent | null) =>
    html`<button type="button" aria-label=${label} title=${label} aria-disabled=${intent === null}
      @click=${() => intent && send(intent)}>${symbol}</button>`;
  return html`<div class="st-stepper">
    ${button('−', text.stepperLess[name], decrease)}<span><b>${value}</b>
      <i>${text.stepperUnits({ count: value })[name]}</i></span>${button('+', text.stepperMore[name], increase)}
  </div>`;
}

export function linkControls({ arrows }: StageScene, { frame, send }: RenderContext): unknown {
  const controls = ({ follower, leader, linkFault, controlsRect }: ArrowScene, index: number) => {
    // The partitions that two brokers share also share their connection, so it gets its controls once.
    const brokers = [follower.broker, leader.broker];
    const firstArrowIndex = arrows.findIndex(
      (arrow) => arrow.controlsRect && brokers.includes(arrow.follower.broker) && brokers.includes(arrow.leader.broker),
    );
    const storyLines = frame.board.freePlay?.links.find(
      (link) => link.follower === follower.broker.id && link.leader === leader.broker.id,
    );
    if (controlsRect === null || firstArrowIndex !== index || storyLines === undefined) return nothing;
    const button = (verb: 'slow' | 'cut' | 'heal') =>
      html`<button type="button" data-link-verb=${verb}
        aria-label=${text.linkVerbOn({ verb: text.linkVerbs[verb], from: follower.broker.id, to: leader.broker.id })}
        @click=${() => send({ kind: 'act', line: storyLines[verb] })}>${text.linkVerbs[verb]}</button>`;
    const slowButton = linkFault === 'cut' ? nothing : button(linkFault === 'slow' ? 'heal' : 'slow');
    return html`<span class="st-link-controls" ${styled(rectStyle(controlsRect))}>
      ${slowButton}${button(linkFault === 'cut' ? 'heal' : 'cut')}
    </span>`;
  };
  return repeat(arrows, ({ key }) => key, controls);
}
