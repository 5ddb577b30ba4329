// The controls that are one press away on the stage: the topic's settings, the faults of a fetch arrow, and the other
// ways to send. The popover stays open while a setting is changed, and follows the board.

import { html, nothing, render, type TemplateResult } from 'lit/html.js';
import type { SettingSwitch, Stepper, StepperAction } from '../../../types/view';
import { SENDING_RATES } from '../../model/playback/free_play';
import type { ScreenRect, Send } from '../../model/store/intent';
import { allShapes, type Popover, type Shape } from '../../scene/shape';
import { stageLabels } from '../../text/labels/stage';
import type { Words } from '../../text/words';
import { createElement } from '../nodes';
import { placeNear } from '../place_near';

/** A button at its limit stays focusable, so that the keyboard does not lose its place. */
function stepper(words: Words, { name, value, decrease, increase }: Stepper, send: Send): TemplateResult {
  const labels = stageLabels(words);
  const button = (symbol: string, label: string, action: StepperAction | null) =>
    html`<button type="button" aria-label=${label} title=${label} aria-disabled=${action === null}
      @click=${() => action && send(action)}>${symbol}</button>`;
  return html`<div class="st-stepper">
    ${button('−', labels.stepperLess[name], decrease)}
    <span><b>${value}</b> ${labels.stepperUnits({ count: value })[name]}</span>
    ${button('+', labels.stepperMore[name], increase)}
  </div>`;
}

function uncleanSwitch(words: Words, { isOn, isPending, line }: SettingSwitch, send: Send): TemplateResult {
  const labels = stageLabels(words);
  return html`<button type="button" role="switch" aria-checked=${isOn} title="unclean.leader.election.enable"
    @click=${() => send({ kind: 'act', line })}><span>${labels.uncleanElection}
      ${isPending ? html`<br><i>${labels.isPending}</i>` : nothing}</span></button>`;
}

/** A press also starts the sending. Topics share a rate in whole numbers, so the nearest choice is marked. */
function rateChoice(words: Words, current: number | null, send: Send): TemplateResult {
  const label = stageLabels(words).sendingRate;
  const distance = (rate: number) => Math.abs(rate - (current ?? 0));
  const nearest = current && SENDING_RATES.reduce((best, rate) => (distance(rate) < distance(best) ? rate : best));
  const choice = (rate: number) =>
    html`<button type="button" aria-pressed=${rate === nearest}
      @click=${() => send({ kind: 'keep-sending', isOn: true, rate })}>${rate}</button>`;
  return html`<div class="st-rates" role="group" aria-label=${label}>
    <span class="st-rates-title" aria-hidden="true">${label}</span>${SENDING_RATES.map(choice)}
  </div>`;
}

export class StagePopover {
  readonly #words: Words;
  readonly element = createElement('div', 'st-popover');
  /** The label of the popover that is open, and the rectangle on screen that it belongs to. */
  #open: { label: string; at: ScreenRect } | null = null;

  constructor(
    words: Words,
    private readonly send: Send,
  ) {
    this.#words = words;
    const { element } = this;
    element.popover = 'auto';
    element.role = 'dialog';
    element.addEventListener('beforetoggle', ({ newState }) => {
      if (newState === 'closed') this.#open = null;
    });
    // The stage's own keys and clicks do not apply in here.
    for (const type of ['click', 'keydown']) element.addEventListener(type, (event) => event.stopPropagation());
  }

  show(popover: Popover, at: ScreenRect): void {
    const { element } = this;
    element.togglePopover(false);
    this.#open = { label: popover.label, at };
    this.#draw(popover, at);
    element.showPopover();
    // Within the stage, so that the time bar stays free.
    const stageEnd = element.parentElement?.getBoundingClientRect().bottom ?? innerHeight;
    placeNear(element, at, stageEnd < innerHeight ? { bottom: stageEnd } : {});
    (element.querySelector<HTMLElement>('[aria-pressed=true]') ?? element.querySelector('button'))?.focus();
  }

  /** Shows what the new picture offers under the same label. If it offers nothing, the popover closes. */
  update(shapes: readonly Shape[]): void {
    if (this.#open === null) return;
    const { label, at } = this.#open;
    const targets = allShapes(shapes).flatMap((shape) => [shape, ...(shape.paths ?? [])]);
    const popover = targets.find(({ interaction }) => interaction?.popover?.label === label)?.interaction?.popover;
    if (popover) this.#draw(popover, at);
    else this.element.togglePopover(false);
  }

  #draw({ label, steppers = [], uncleanElection, rate, actions }: Popover, at: ScreenRect): void {
    const action = ({ label, hint, intent, menu }: Popover['actions'][number]) => {
      const chosen = menu ? ({ kind: 'menu', target: menu, at } as const) : intent;
      const run = () => {
        if (chosen === undefined) return;
        this.element.hidePopover();
        this.send(chosen);
      };
      return html`<button type="button" title=${hint ?? nothing} aria-disabled=${chosen === undefined}
        @click=${run}>${label}</button>`;
    };
    this.element.ariaLabel = label;
    render(
      html`<b class="st-popover-title">${label}</b>
        ${rate === undefined ? nothing : rateChoice(this.#words, rate, this.send)}
        ${steppers.map((setting) => stepper(this.#words, setting, this.send))}
        ${uncleanElection && uncleanSwitch(this.#words, uncleanElection, this.send)}${actions.map(action)}`,
      this.element,
    );
  }
}
