// The time bar: buttons to step and play, the pace, the time line and the view switches. Its keys work while it has the focus.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { lastAct } from '../model/branch';
import type { Intent, Send } from '../model/intent';
import { eventSpeeds, steadyRates } from '../model/pacing';
import type { Direction } from '../model/playback';
import type { Shown, State } from '../model/state';
import { embeddedWords } from '../text/embedded';
import { frameWords } from '../text/frame';
import { paceName, timeWords } from '../text/page';
import { clock } from '../text/quantity';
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
  const hasActed = lastAct(shown.timeline) !== undefined;
  const offersWhatIf = hasActed || (!shown.live && shown.next !== 'step');
  return html`<section class="time-bar ${lanesOpen ? 'lanes-open' : ''}" part="time-bar" aria-label=${timeWords.group} @keydown=${(event: KeyboardEvent) => timeKey(event, state, send)}>
    <div class="controls">${guard([state.playing, shown.live, lanesOpen && state], () => controls(state, shown, send))}</div>
    ${timeLine(shown, state, send)}
    <p class="fold-note">${playbackNote(state)}</p>
    <div class="time-way">${primaryButton(state, send)}</div>
    <div class="views">
      ${isMinimal || areDetailsOpen || !offersWhatIf ? nothing : html`<button type="button" class="way wide-only what-if-button" @click=${() => send({ want: 'what-if', whatIf: { change: null, time: null } })}>${frameWords.whatIf}</button>`}
      ${isMinimal || areDetailsOpen || !hasActed ? nothing : html`<button type="button" class="way roomy undo-button" @click=${() => send({ want: 'undo' })}>${frameWords.undo}</button>`}
      ${shown.live && !isMinimal && (hasActed || state.branches.length > 1) ? html`<button type="button" class="way" aria-label=${frameWords.startOver} @click=${() => send({ want: 'free-play' })}>${icon('restart')}<span>${frameWords.startOver}</span></button>` : nothing}
      ${pictureSwitches(state, 'way roomy', send)}
      ${guard([], legend)}
      <button type="button" class="way details-button" aria-expanded=${lanesOpen} aria-label=${frameWords.details}
        @click=${() => send({ want: 'details', open: !lanesOpen })}>${icon('lanes')}<span>${frameWords.details}</span></button>
      ${openInFull === null ? nothing : html`<button type="button" class="way" aria-label=${embeddedWords.openInFull} title=${embeddedWords.openInFull} @click=${openInFull}>${icon('full')}<span>${embeddedWords.openInFull}</span></button>`}
    </div>
  </section>`;
}

/** Back and Play. With the details open, it adds single steps, reverse play, the clock and the pace. */
function controls(state: State, shown: Shown, send: Send): TemplateResult {
  const button = (name: Icon, label: string, intent: Intent, more = '') =>
    html`<button type="button" class="control ${more}" aria-label=${label} title=${label} @click=${() => send(intent)}>${icon(name)}</button>`;
  const play = (direction: Direction, name: Icon, label: string) =>
    state.playing === direction
      ? button('pause', timeWords.pause, { want: 'pause' }, name)
      : button(name, label, { want: 'play', direction }, name);
  const forwards = play('forwards', 'play', timeWords.play);
  if (!state.lanesOpen)
    return html`${button('stepBack', frameWords.back, { want: 'back' }, shown.live ? 'roomy' : '')}${forwards}`;
  return html`${button('start', timeWords.start, { want: 'start' }, 'start')}
    ${button('stepBack', timeWords.stepBack, { want: 'step', by: -1 })}
    ${play('backwards', 'backwards', timeWords.playBackwards)}
    ${forwards}
    ${button('step', timeWords.step, { want: 'step', by: 1 })}
    ${pace(state, send)}
    <output class="clock" aria-live="off">${clock(shown.time)} s<span class="quiet"> ${timeWords.stepNumber(shown.position - shown.timeline.begin.position)}</span></output>`;
}

/** One drop-down with the speeds of event pace and the rates of steady pace. */
function pace({ pace }: State, send: Send): TemplateResult {
  const choose = (event: Event) => {
    const [kind, number] = (event.target as HTMLSelectElement).value.split(' ');
    send({
      want: 'pace',
      pace: kind === 'event' ? { kind, speed: Number(number) } : { kind: 'steady', rate: Number(number) },
    });
  };
  const option = (kind: 'event' | 'steady', number: number) => {
    const chosen = pace.kind === kind && number === (pace.kind === 'event' ? pace.speed : pace.rate);
    return html`<option value="${kind} ${number}" .selected=${chosen}>${paceName(kind, number)}</option>`;
  };
  return html`<label class="pace"><span class="unseen">${timeWords.pace}</span>
    <select @change=${choose}>
      <optgroup label=${timeWords.eventPace}>${eventSpeeds.map((speed) => option('event', speed))}</optgroup>
      <optgroup label=${timeWords.steadyPace}>${steadyRates.map((rate) => option('steady', rate))}</optgroup>
    </select></label>`;
}

function timeKey(event: KeyboardEvent, { playing, compared, lanesOpen }: State, send: Send): void {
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
    ' ': playing ? { want: 'pause' } : { want: 'play', direction: 'forwards' },
    ArrowLeft: { want: shiftKey ? 'moment' : 'step', by: -1 },
    ArrowRight: { want: shiftKey ? 'moment' : 'step', by: 1 },
    '[': { want: 'slower' },
    ']': { want: 'faster' },
    '\\': compared === null ? null : { want: 'return-to', branch: compared },
    Home: { want: 'start' },
    End: { want: 'end' },
  };
  return intents[key] ?? null;
}
