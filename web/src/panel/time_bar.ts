// The time bar: buttons to step and play, the pace, the time line and the view switches. Its keys work while it has the focus.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { lastUserAct } from '../model/branch';
import type { Intent, Send } from '../model/intent';
import { EVENT_SPEEDS, STEADY_RATES } from '../model/pacing';
import type { Direction } from '../model/playback';
import type { ShownRun, State } from '../model/state';
import { embeddedWords } from '../text/embedded';
import { pageWords, paceName, timeWords } from '../text/page';
import { formatSeconds } from '../text/quantity';
import { primaryButton } from './caption';
import { type Icon, icon } from './icon';
import { legend } from './legend';
import { pictureSwitches } from './picture_switches';
import { playbackNote } from './playback_notes';
import { timeLine } from './time_line';

export function timeBar(state: State, isMinimal: boolean, send: Send, openInFull: (() => void) | null): TemplateResult {
  const { shown, lanesOpen } = state;
  if (shown === null) return html``;
  const areDetailsOpen = lanesOpen || (state.sideOpen && !isMinimal);
  const hasActed = lastUserAct(shown.timeline) !== undefined;
  const offersWhatIf = hasActed || (!shown.isFreePlay && shown.nextAction !== 'step');
  return html`<section class="time-bar ${lanesOpen ? 'lanes-open' : ''}" part="time-bar" aria-label=${timeWords.group} @keydown=${(event: KeyboardEvent) => timeKey(event, state, send)}>
    <div class="controls">${guard([state.playing, shown.isFreePlay, lanesOpen && state], () => controls(state, shown, send))}</div>
    ${timeLine(shown, state, send)}
    <p class="fold-note">${playbackNote(state)}</p>
    <div class="time-way">${primaryButton(state, send)}</div>
    <div class="views">
      ${isMinimal || areDetailsOpen || !offersWhatIf ? nothing : html`<button type="button" class="way wide-only what-if-button" @click=${() => send({ kind: 'what-if', whatIf: { change: null, time: null } })}>${pageWords.whatIf}</button>`}
      ${isMinimal || areDetailsOpen || !hasActed ? nothing : html`<button type="button" class="way roomy undo-button" @click=${() => send({ kind: 'undo' })}>${pageWords.undo}</button>`}
      ${shown.isFreePlay && !isMinimal && (hasActed || state.branches.length > 1) ? html`<button type="button" class="way" aria-label=${pageWords.startOver} @click=${() => send({ kind: 'free-play' })}>${icon('restart')}<span>${pageWords.startOver}</span></button>` : nothing}
      ${pictureSwitches(state, 'way roomy', send)}
      ${guard([], legend)}
      <button type="button" class="way details-button" aria-expanded=${lanesOpen} aria-label=${pageWords.details}
        @click=${() => send({ kind: 'details', open: !lanesOpen })}>${icon('lanes')}<span>${pageWords.details}</span></button>
      ${openInFull === null ? nothing : html`<button type="button" class="way" aria-label=${embeddedWords.openInFull} title=${embeddedWords.openInFull} @click=${openInFull}>${icon('full')}<span>${embeddedWords.openInFull}</span></button>`}
    </div>
  </section>`;
}

/** Back and Play. With the details open, it adds single steps, reverse play, the clock and the pace. */
function controls(state: State, shown: ShownRun, send: Send): TemplateResult {
  const button = (name: Icon, label: string, intent: Intent, more = '') =>
    html`<button type="button" class="control ${more}" aria-label=${label} title=${label} @click=${() => send(intent)}>${icon(name)}</button>`;
  const play = (direction: Direction, name: Icon, label: string) =>
    state.playing === direction
      ? button('pause', timeWords.pause, { kind: 'pause' }, name)
      : button(name, label, { kind: 'play', direction }, name);
  const forwards = play('forwards', 'play', timeWords.play);
  if (!state.lanesOpen)
    return html`${button('stepBack', pageWords.back, { kind: 'back' }, shown.isFreePlay ? 'roomy' : '')}${forwards}`;
  return html`${button('start', timeWords.start, { kind: 'start' }, 'start')}
    ${button('stepBack', timeWords.stepBack, { kind: 'step', by: -1 })}
    ${play('backwards', 'backwards', timeWords.playBackwards)}
    ${forwards}
    ${button('step', timeWords.step, { kind: 'step', by: 1 })}
    ${pace(state, send)}
    <output class="clock" aria-live="off">${formatSeconds(shown.time)} s<span class="quiet"> ${timeWords.stepNumber(shown.position - shown.timeline.begin.position)}</span></output>`;
}

/** One drop-down with the speeds of event pace and the rates of steady pace. */
function pace({ pace }: State, send: Send): TemplateResult {
  const choose = (event: Event) => {
    const [kind, number] = (event.target as HTMLSelectElement).value.split(' ');
    send({
      kind: 'pace',
      pace: kind === 'event' ? { kind, speed: Number(number) } : { kind: 'steady', rate: Number(number) },
    });
  };
  const option = (kind: 'event' | 'steady', number: number) => {
    const chosen = pace.kind === kind && number === (pace.kind === 'event' ? pace.speed : pace.rate);
    return html`<option value="${kind} ${number}" .selected=${chosen}>${paceName(kind, number)}</option>`;
  };
  return html`<label class="pace"><span class="unseen">${timeWords.pace}</span>
    <select @change=${choose}>
      <optgroup label=${timeWords.eventPace}>${EVENT_SPEEDS.map((speed) => option('event', speed))}</optgroup>
      <optgroup label=${timeWords.steadyPace}>${STEADY_RATES.map((rate) => option('steady', rate))}</optgroup>
    </select></label>`;
}

function timeKey(event: KeyboardEvent, { playing, comparedBranch: compared, lanesOpen }: State, send: Send): void {
  const target = event.target as HTMLElement;
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  // Leave arrow keys to a select, and Space to a button.
  const isDropDown = target.localName === 'select';
  // With the details closed, arrow keys on a button are left to `clickerKey`, which moves by story steps.
  if (!lanesOpen && event.key.startsWith('Arrow') && target.localName === 'button') return;
  const intent = intentOfKey(event, playing !== null, compared);
  if (intent === null || isDropDown || (event.key === ' ' && target.localName === 'button')) return;
  event.preventDefault();
  send(intent);
}

function intentOfKey({ key, shiftKey }: KeyboardEvent, playing: boolean, compared: number | null): Intent | null {
  const intents: Record<string, Intent | null> = {
    ' ': playing ? { kind: 'pause' } : { kind: 'play', direction: 'forwards' },
    ArrowLeft: { kind: shiftKey ? 'moment' : 'step', by: -1 },
    ArrowRight: { kind: shiftKey ? 'moment' : 'step', by: 1 },
    '[': { kind: 'slower' },
    ']': { kind: 'faster' },
    '\\': compared === null ? null : { kind: 'return-to', branch: compared },
    Home: { kind: 'start' },
    End: { kind: 'end' },
  };
  return intents[key] ?? null;
}
