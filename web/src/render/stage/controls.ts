// The controls of free play on the stage: the topic's settings, and slow, cut and heal at each fetch arrow.

import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Intent, Send } from '../../model/intent';
import { isInternal } from '../../model/partition_name';
import { linkLines, type Stepper, topicSteppers } from '../../model/stage_controls';
import type { ArrowScene } from '../../scene/stage/arrows';
import type { StageScene } from '../../scene/stage/scene';
import { linkVerbs, stageText as text } from '../../text/stage';
import { styled } from '../styled';
import { box, type RenderContext } from './parts';

export function topicControls({ layout, headings }: StageScene, { frame, send }: RenderContext): unknown {
  const topic = headings.find(({ partition }) => !isInternal(partition.name))?.partition.topic;
  if (layout.topicBar === null || topic === undefined) return nothing;
  return html`<div class="st-topic" role="group" aria-label=${text.topic(topic)} ${styled(box(layout.topicBar))}>
    ${topicSteppers(frame.board, topic).map((one) => stepper(one, send))}
  </div>`;
}

/** A button at its limit stays focusable, so that the keyboard does not lose its place. */
function stepper({ name, value, less, more }: Stepper, send: Send): TemplateResult {
  const words = text.steppers[name];
  const button = (sign: string, label: string, intent: Intent | null) =>
    html`<button type="button" aria-label=${label} title=${label} aria-disabled=${intent === null} @click=${() => intent && send(intent)}>${sign}</button>`;
  return html`<div class="st-stepper">
    ${button('−', words.less, less)}<span><b>${value}</b> <i>${words.unit(value)}</i></span>${button('+', words.more, more)}
  </div>`;
}

export function linkControls({ arrows }: StageScene, { send }: RenderContext): unknown {
  const controls = ({ from, to, link, controlsRect }: ArrowScene, index: number) => {
    // The partitions that two brokers share also share their connection, so it gets its controls once.
    const ends = [from.broker, to.broker];
    const first = arrows.findIndex(
      (one) => one.controlsRect && ends.includes(one.from.broker) && ends.includes(one.to.broker),
    );
    if (controlsRect === null || first !== index) return nothing;
    const lines = linkLines(`${from.broker.node}-${to.broker.node}`);
    const button = (verb: keyof typeof lines) =>
      html`<button type="button" data-link-verb=${verb} aria-label=${text.linkVerbOn(linkVerbs[verb], from.broker.id, to.broker.id)} @click=${() => send({ want: 'act', line: lines[verb] })}>${linkVerbs[verb]}</button>`;
    return html`<span class="st-link-controls" ${styled(box(controlsRect))}>
      ${link === 'cut' ? nothing : button(link === 'slow' ? 'heal' : 'slow')}${button(link === 'cut' ? 'heal' : 'cut')}
    </span>`;
  };
  return repeat(arrows, ({ key }) => key, controls);
}
