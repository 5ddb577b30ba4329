// The time bar: playback buttons, the time line, and the buttons that change the view. Its keys work while it has the
// focus. `shownRun` is the run on screen, and `lanesOpen` says that the time line is expanded from one line into
// several rows (lanes). In the style sheet, `way` is a flat button, and a narrow window hides what is `roomy` or
// `wide-only`.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { EVENT_SPEEDS, type Pace, STEADY_RATES } from '../model/playback/pacing';
import type { Direction } from '../model/playback/playback';
import { lastUserAct } from '../model/run/branch';
import type { Intent, Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { pageWords } from '../text/labels/page';
import { playbackWords } from '../text/labels/playback';
import { timeWords } from '../text/labels/time';
import { eventBurstNote } from '../text/playback';
import { formatSeconds } from '../text/quantity';
import { nextButton } from './caption';
import { button, iconButton, inputValue, type StateWithRun } from './controls';
import { viewSwitches } from './header';
import { type Icon, icon } from './icon';
import { stageLegend } from './legend';
import { timeLine } from './time_line';

/** `isMinimal`: an embed with only caption, stage and time bar. `openInFull` opens the run on the full page. */
export function timeBar(state: StateWithRun, isMinimal: boolean, send: Send, openInFull: (() => void) | null) {
  const { shownRun, playing, lanesOpen } = state;
  const hasUserActed = lastUserAct(shownRun.timeline) !== undefined;
  const isStoryOver = !shownRun.isFreePlay && shownRun.nextAction !== 'step'; // 'step': there is more to play.
  const showsWhatIfAndUndo = !isMinimal && !lanesOpen && !state.sideOpen;
  const canStartOver = !isMinimal && shownRun.isFreePlay && (hasUserActed || state.branches.length > 1);
  const openWhatIf = () => send({ kind: 'what-if', whatIf: { change: null, time: null } });
  const labelledIcon = (name: Icon, label: string, onClick: () => void) =>
    html`<button type="button" class="way" aria-label=${label} title=${label}
      @click=${onClick}>${icon(name)}<span>${label}</span></button>`;
  // The controls are redrawn only when these change. With the lanes open they show the clock, so every new state
  // counts.
  const controlInputs = [playing, shownRun.isFreePlay, lanesOpen && state];
  const toggleLanes = () => send({ kind: 'details', open: !lanesOpen });
  return html`<section class="time-bar ${lanesOpen ? 'lanes-open' : ''}" part="time-bar" aria-label=${timeWords.timeBar}
    @keydown=${(event: KeyboardEvent) => handleKey(event, state, send)}>
    <div class="controls">${guard(controlInputs, () => playbackControls(state, send))}</div>
    ${timeLine(state, send)}
    <p class="fold-note">${playbackNote(state)}</p>
    <div class="time-way">${nextButton(state, send)}</div>
    <div class="views">
      ${
        showsWhatIfAndUndo && (hasUserActed || isStoryOver)
          ? button(pageWords.whatIf, openWhatIf, 'way wide-only what-if-button')
          : nothing
      }
      ${
        showsWhatIfAndUndo && hasUserActed
          ? button(pageWords.undo, () => send({ kind: 'undo' }), 'way roomy undo-button')
          : nothing
      }
      ${canStartOver ? labelledIcon('restart', pageWords.startOver, () => send({ kind: 'free-play' })) : nothing}
      ${viewSwitches(state, 'way roomy', send)}
      ${guard([], stageLegend)}
      <button type="button" class="way details-button" aria-expanded=${lanesOpen} aria-label=${pageWords.details}
        @click=${toggleLanes}>${icon('lanes')}<span>${pageWords.details}</span></button>
      ${openInFull === null ? nothing : labelledIcon('full', pageWords.openInFull, openInFull)}
    </div>
  </section>`;
}

/** Back and Play. With the time line expanded, there are also single steps, reverse play, the pace and the clock. */
function playbackControls({ shownRun, playing, lanesOpen, pace }: StateWithRun, send: Send): TemplateResult {
  const control = (name: Icon, label: string, intent: Intent, className = '') =>
    iconButton(name, label, () => send(intent), `control ${className}`);
  const playOrPause = (direction: Direction, name: Icon, label: string) =>
    playing === direction
      ? control('pause', timeWords.pause, { kind: 'pause' }, name)
      : control(name, label, { kind: 'play', direction }, name);
  const playButton = playOrPause('forwards', 'play', timeWords.play);
  if (!lanesOpen) {
    const backButton = control('stepBack', timeWords.back, { kind: 'back' }, shownRun.isFreePlay ? 'roomy' : '');
    return html`${backButton}${playButton}`;
  }
  return html`${control('start', timeWords.start, { kind: 'start' }, 'start')}
    ${control('stepBack', timeWords.stepBack, { kind: 'step', by: -1 })}
    ${playOrPause('backwards', 'backwards', timeWords.playBackwards)}
    ${playButton}
    ${control('step', timeWords.step, { kind: 'step', by: 1 })}
    ${paceSelector(pace, send)}
    <output class="clock" aria-live="off">${formatSeconds(shownRun.time)} s<span
      class="quiet"
        > ${timeWords.stepNumber({ steps: shownRun.position - shownRun.timeline.begin.position })}</span></output>`;
}

/** Event pace gives each event time to be seen. Steady pace plays a fixed amount of model time per second. */
function paceSelector(pace: Pace, send: Send): TemplateResult {
  const choose = (event: Event) => {
    const [kind, value] = inputValue(event).split(' ');
    const factor = Number(value);
    send({ kind: 'pace', pace: kind === 'event' ? { kind, speed: factor } : { kind: 'steady', rate: factor } });
  };
  const currentFactor = pace.kind === 'event' ? pace.speed : pace.rate;
  const option = (kind: Pace['kind'], factor: number) =>
    html`<option value="${kind} ${factor}"
      .selected=${pace.kind === kind && factor === currentFactor}
        >${timeWords.paceOption({ kind, number: factor })}</option>`;
  return html`<label class="pace"><span class="unseen">${timeWords.pace}</span>
    <select @change=${choose}>
      <optgroup label=${timeWords.eventPace}>${EVENT_SPEEDS.map((speed) => option('event', speed))}</optgroup>
      <optgroup label=${timeWords.steadyPace}>${STEADY_RATES.map((rate) => option('steady', rate))}</optgroup>
    </select></label>`;
}

/** The note beside the time line: a shortened wait, a burst of similar events, or the number of the story's step. */
function playbackNote({ skipNotice, playing, shownRun, pace }: StateWithRun): string {
  if (skipNotice?.waitMicros != null)
    return playbackWords.shortenedWait({ micros: skipNotice.waitMicros, isBackwards: playing === 'backwards' });
  if (skipNotice?.group != null) return eventBurstNote(skipNotice.group);
  if (shownRun.isFreePlay) return pace.kind === 'event' ? timeWords.slowMotionNote : '';
  const { captions } = shownRun.timeline;
  const storyStep = captions.findLastIndex(({ position }) => position <= shownRun.position) + 1;
  return storyStep === 0 || shownRun.narration !== null
    ? ''
    : timeWords.stepOf({ step: storyStep, steps: captions.length });
}

function handleKey(event: KeyboardEvent, { playing, comparedBranch, lanesOpen }: State, send: Send): void {
  const { key, shiftKey } = event;
  const { localName } = event.target as HTMLElement;
  // Keys ignored on a button: Space, which presses it, and arrows while the lanes are closed (`handleClickerKey`).
  const isLeftToButton = localName === 'button' && (key === ' ' || (!lanesOpen && key.startsWith('Arrow')));
  if (event.ctrlKey || event.metaKey || event.altKey || localName === 'select' || isLeftToButton) return;
  const intents: Record<string, Intent | null> = {
    ' ': playing ? { kind: 'pause' } : { kind: 'play', direction: 'forwards' },
    ArrowLeft: { kind: shiftKey ? 'moment' : 'step', by: -1 },
    ArrowRight: { kind: shiftKey ? 'moment' : 'step', by: 1 },
    '[': { kind: 'slower' },
    ']': { kind: 'faster' },
    '\\': comparedBranch === null ? null : { kind: 'switch-branch', branch: comparedBranch },
    Home: { kind: 'start' },
    End: { kind: 'end' },
  };
  if (!intents[key]) return;
  event.preventDefault();
  send(intents[key]);
}
