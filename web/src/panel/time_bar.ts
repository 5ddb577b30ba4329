// The time bar: playback buttons, the timeline, and the button of the Inspect dock. While the dock is open, the bar
// is expanded: it also has single steps, every pace and the step's number, and offers the timeline as several rows
// (lanes). Its keys work while it has the focus. In the style sheet, a narrow window hides what is `roomy`.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import { isLive, isSendingSteadily, SLOW_MOTION, speedUpFactor } from '../model/playback/free_play';
import { momentOfAct } from '../model/playback/named_moments';
import { EVENT_SPEEDS, type Pace, STEADY_RATES } from '../model/playback/pacing';
import type { Direction } from '../model/playback/playback';
import { isChallenge } from '../model/playback/playback_plan';
import { userActsAfter } from '../model/run/branch';
import type { Intent, Send } from '../model/store/intent';
import type { ShownRun, State } from '../model/store/state';
import { hasOverview, offersOverview } from '../model/subjects/picture';
import { pageLabels } from '../text/labels/page';
import { stageLabels } from '../text/labels/stage';
import { timeLabels } from '../text/labels/time';
import { eventBurstNote } from '../text/playback';
import { formatSeconds } from '../text/quantity';
import type { Words } from '../text/words';
import { nextButton } from './caption';
import { iconButton, inputValue, type StateWithRun } from './controls';
import { type Icon, icon } from './icon';
import type { OnDemand } from './on_demand';
import { timeLine } from './time_line';

/** `isMinimal`: an embed with only caption, stage and time bar. `openInFull` opens the run on the full page. */
export function timeBar(
  state: StateWithRun,
  isMinimal: boolean,
  hasSite: boolean,
  send: Send,
  openInFull: (() => void) | null,
  onDemand: OnDemand,
) {
  const { words, shownRun, playing, lanesOpen } = state;
  const labels = pageLabels(words);
  // A minimal embed has no dock, so there *Inspect* opens the lanes.
  const isExpanded = isMinimal ? lanesOpen : state.sideOpen;
  const hasUserActed = state.actToUndo !== null;
  const isSelfContained = state.isSelfContained && !state.story?.level && !isChallenge(shownRun);
  const hasStart = isSelfContained || (!isMinimal && shownRun.isFreePlay);
  const canStartOver = hasStart && (hasUserActed || state.branches.length > 1);
  const cluster = Math.max(0, shownRun.freePlayCluster);
  const startOver = () => send(isSelfContained ? { kind: 'start-over' } : { kind: 'free-play', cluster });
  const viewButton = (name: Icon, label: string, onClick: () => void, className: string, isPressed?: boolean) =>
    html`<button type="button" class=${className} aria-label=${label} title=${label}
      aria-pressed=${isPressed ?? nothing} @click=${onClick}>${icon(name)}<span>${label}</span></button>`;
  const toggle = (name: Icon, label: string, isOn: boolean, intent: Intent, className = 'way') =>
    viewButton(name, label, () => send(intent), className, isOn);
  const showsOverview = hasOverview(state);
  const extraViews = () => [
    isMinimal
      ? toggle('options', timeLabels(words).internals, state.internals, { kind: 'internals', isOn: !state.internals })
      : toggle('lanes', timeLabels(words).lanes, lanesOpen, { kind: 'lanes', open: !lanesOpen }),
    onDemand(isMinimal, ({ stageLegend }) => guard([], () => stageLegend(words))),
  ];
  // The controls are redrawn only when these change. Expanded, they show the clock, so every new state counts.
  const controlInputs = [playing, baseSlowdown(shownRun), state.pace, isExpanded && state];
  const onward = nextButton(state, hasSite, send, /* isCompact */ true);
  return html`<section class="time-bar ${isExpanded ? 'expanded' : ''} ${lanesOpen ? 'lanes-open' : ''}" part="time-bar"
    aria-label=${timeLabels(words).timeBar}
      @keydown=${(event: KeyboardEvent) => handleKey(event, state, isExpanded, send)}>
    <div class="controls">${guard(controlInputs, () => playbackControls(state, isExpanded, send))}</div>
    <div class="time-axis">${timeLine(state, send, onDemand)}${
      isExpanded ? nothing : runTime(shownRun)
    }${timeNotes(state)}</div>
    <div class="time-way">${onward}</div>
    <div class="views">
      ${
        offersOverview(state)
          ? toggle(
              'options',
              labels.allPartitions,
              showsOverview,
              { kind: 'overview', isOn: !showsOverview },
              'way roomy',
            )
          : nothing
      }
      ${isExpanded ? extraViews() : nothing}
      ${canStartOver ? viewButton('restart', labels.startOver, startOver, 'way start-over') : nothing}
      ${
        hasUserActed && !isMinimal && !isExpanded
          ? viewButton('undo', undoLabel(state), () => send({ kind: 'undo' }), 'boxed undo-button')
          : nothing
      }
      <button type="button" class="boxed details-button" aria-expanded=${isExpanded} aria-label=${labels.inspect}
        @click=${() => send({ kind: isMinimal ? 'lanes' : 'details', open: !isExpanded })}
        >${icon('inspect')}<span>${labels.inspect}</span></button>
      ${openInFull === null ? nothing : iconButton('full', labels.openInFull, openInFull, 'way')}
    </div>
  </section>`;
}

/** An act that lies ahead is not the one that the stage shows, so *Undo* names it as the timeline does. */
function undoLabel({ words, shownRun: { timeline, position }, actToUndo }: StateWithRun): string {
  const { undo, undoNamed } = pageLabels(words);
  const act = actToUndo && actToUndo.position > position && userActsAfter(timeline, actToUndo.position - 1)[0];
  return act ? undoNamed({ name: momentOfAct(words, act, [])?.name || act.label }) : undo;
}

/**
 * Play, with the speed in free play and Back in a story. Expanded, there are also single steps, reverse play, every
 * pace and the clock.
 */
function playbackControls(state: StateWithRun, isExpanded: boolean, send: Send): TemplateResult {
  const { words, shownRun, playing } = state;
  const labels = timeLabels(words);
  const control = (name: Icon, label: string, intent: Intent, className = '') =>
    iconButton(name, label, () => send(intent), `control ${className}`);
  const playOrPause = (direction: Direction, name: Icon, label: string) =>
    playing === direction
      ? control('pause', labels.pause, { kind: 'pause' }, name)
      : control(name, label, { kind: 'play', direction }, name);
  const playButton = playOrPause('forwards', 'play', labels.play);
  if (!isExpanded && isLive(shownRun)) return html`${playButton}${paceSelector(state, send, { isShort: true })}`;
  if (!isExpanded) return html`${control('stepBack', labels.back, { kind: 'back' })}${playButton}`;
  return html`${control('start', labels.start, { kind: 'start' }, 'start')}
    ${control('stepBack', labels.stepBack, { kind: 'step', by: -1 })}
    ${playOrPause('backwards', 'backwards', labels.playBackwards)}
    ${playButton}
    ${control('step', labels.step, { kind: 'step', by: 1 })}
    ${paceSelector(state, send)}
    <output class="clock" aria-live="off">${formatSeconds(shownRun.time)} s<span
      class="quiet"
        > ${labels.stepNumber({ steps: shownRun.position - shownRun.timeline.begin.position })}</span></output>`;
}

/** Playback fast-forwards waits, so only this tells how long they were. A story's steps may be milliseconds apart. */
function runTime(shownRun: ShownRun): TemplateResult {
  const seconds = formatSeconds(shownRun.time);
  return html`<span class="run-time">${isLive(shownRun) ? seconds.slice(0, -2) : seconds} s</span>`;
}

/**
 * Event pace gives each event time to be seen. Steady pace plays a fixed amount of model time per second. The short
 * form has only the speeds of event pace, while that is chosen.
 */
function paceSelector({ words, pace, shownRun }: StateWithRun, send: Send, { isShort = false } = {}): TemplateResult {
  const labels = timeLabels(words);
  const choose = (event: Event) => {
    const [kind, value] = inputValue(event).split(' ');
    const factor = Number(value);
    send({ kind: 'pace', pace: kind === 'event' ? { kind, speed: factor } : { kind: 'steady', rate: factor } });
  };
  const currentFactor = pace.kind === 'event' ? pace.speed : pace.rate;
  const hasOnlySpeeds = isShort && pace.kind === 'event';
  const slowdown = baseSlowdown(shownRun);
  const nameOf = (kind: Pace['kind'], number: number) =>
    kind === 'event' && slowdown !== null ? speedName(words, slowdown / number) : labels.paceOption({ kind, number });
  const option = (kind: Pace['kind'], factor: number) =>
    html`<option value="${kind} ${factor}"
      .selected=${pace.kind === kind && factor === currentFactor}
        >${nameOf(kind, factor)}</option>`;
  const speeds = EVENT_SPEEDS.map((speed) => option('event', speed));
  if (hasOnlySpeeds)
    return html`<span class="pace"><select class="speed" aria-label=${labels.speed} title=${labels.speed}
      @change=${choose}>${speeds}</select></span>`;
  return html`<label class="pace"><span class="unseen">${labels.pace}</span>
    <select @change=${choose}>
      <optgroup label=${labels.eventPace}>${speeds}</optgroup>
      <optgroup label=${labels.steadyPace}>${STEADY_RATES.map((rate) => option('steady', rate))}</optgroup>
    </select></label>`;
}

/** How many times slower than real time a live run plays at the usual speed. Null for a story, whose pace varies. */
function baseSlowdown(shownRun: ShownRun): number | null {
  if (!isLive(shownRun)) return null;
  return isSendingSteadily(shownRun.board) ? 1 : SLOW_MOTION / speedUpFactor(shownRun);
}

/** Such as "10× slower", compared with real time. */
function speedName(words: Words, slowdown: number): string {
  const factor = Math.round(10 * Math.max(slowdown, 1 / slowdown)) / 10;
  return timeLabels(words).realSpeed({ factor, isSlower: slowdown > 1 });
}

/**
 * The line below the timeline. Free play's slow network lengthens a healthy write, but no timeout, which a wide page
 * says once there are times to read. The style sheet shows the speed here only where it hides the control for it.
 */
function timeNotes(state: StateWithRun): TemplateResult {
  const { words, shownRun, pace } = state;
  const scaleNote = html`<p class="scale-note">${stageLabels(words).scale}</p>`;
  const slowdown = pace.kind === 'event' && baseSlowdown(shownRun);
  const speedNote = slowdown
    ? html`<span class="speed-note">${speedName(words, slowdown / pace.speed)}</span>`
    : nothing;
  return html`<div class="time-notes"><p class="fold-note">${playbackNote(state) || speedNote}</p>
    ${shownRun.isFreePlay && shownRun.board.ackTimes ? scaleNote : nothing}</div>`;
}

/** A shortened wait, a burst of similar events, what the curve of steady sending shows, or the story's step. */
function playbackNote({ words, skipNotice, playing, shownRun }: StateWithRun): string {
  const labels = timeLabels(words);
  if (skipNotice?.waitMicros != null)
    return timeLabels(words).shortenedWait({ micros: skipNotice.waitMicros, isBackwards: playing === 'backwards' });
  if (skipNotice?.group != null) return eventBurstNote(words, skipNotice.group);
  const { captions, steady } = shownRun.timeline;
  if (isSendingSteadily(shownRun.board)) return labels.writesCurve({ withAcks0: steady?.countsUnanswered ?? false });
  if (shownRun.isFreePlay) return '';
  const storyStep = captions.findLastIndex(({ position }) => position <= shownRun.position) + 1;
  return storyStep === 0 || shownRun.narration !== null
    ? ''
    : labels.stepOf({ step: storyStep, steps: captions.length });
}

function handleKey(event: KeyboardEvent, { playing, comparedBranch }: State, isExpanded: boolean, send: Send): void {
  const { key, shiftKey } = event;
  const { localName } = event.target as HTMLElement;
  // Keys ignored on a button: Space, which presses it, and arrows unless the bar is expanded (`handleClickerKey`).
  const isLeftToButton = localName === 'button' && (key === ' ' || (!isExpanded && key.startsWith('Arrow')));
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
