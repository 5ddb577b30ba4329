// Draws a challenge: the task above the stage, and beside the stage the goals, the moves, the time controls and the
// hints. A verdict is the engine's judgement of the goals. An ending is a story line that puts the learner's moves to
// the test. An element with `data-news` is scrolled into view when that attribute changes. `navigation` has the links
// to other levels.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Challenge, Verdict } from '../engine/view';
import type { ShownRun } from '../model/store/state';
import type { Move } from '../model/subjects/moves';
import { withTerms } from '../panel/terms';
import type { Term } from '../text/glossary';
import { challengeWords as words } from '../text/labels/challenge';
import { pageWords } from '../text/labels/page';
import { formatDuration } from '../text/phrases';
import { formatSeconds } from '../text/quantity';
import type { ChallengePlay } from './challenge';
import { isDecided } from './outlook';
import type { Reason } from './reason';

const WAIT_BUTTON_MICROS = [100_000, 1_000_000, 10_000_000];

/** A disabled button stays focusable, so that the keyboard does not lose its place. */
const actionButton = (label: unknown, className: string, onClick: () => unknown, isEnabled = true) =>
  html`<button type="button" class=${className} aria-disabled=${!isEnabled}
    @click=${() => isEnabled && onClick()}>${label}</button>`;

const withGlossaryTerms = (text: string) => guard([text], () => withTerms(text));

export function challengeView(play: ChallengePlay, shownRun: ShownRun, navigation: unknown): unknown {
  const { challenge, verdict, notice } = play;
  if (verdict === null) return nothing;
  const invitation = challenge.ending === null ? words.timeIsPaused : words.beforeTest;
  return html`<section class="task" aria-labelledby="task">
      <h2 id="task">${challenge.title}</h2>
      <p class="situation">${withGlossaryTerms(challenge.text)}</p>
      <p class="now">${notice || statusLine(shownRun) || invitation}</p>
    </section>
    <section class="lesson-card challenge" part="lesson" aria-label=${words.goal}
      data-outcome=${play.outcome ?? nothing}>
      <div class="turn">
        ${goalList(play, verdict)} ${moveButtons(play, verdict)} ${timeControls(play, shownRun)}
        ${outcomeView(play, verdict, shownRun)}
      </div>
      <div class="lesson-help">${hintsAndHelp(play, verdict)}${navigation}</div>
    </section>`;
}

/**
 * After a move the caption is the engine's narration of it. Only its headline is shown, since the rest assumes free
 * play.
 */
function statusLine({ caption, narration }: ShownRun): unknown {
  const text = narration === null ? (caption?.text ?? '') : '';
  return caption === null ? text : html`<b>${caption.headline}</b> ${withGlossaryTerms(text)}`;
}

function goalList({ challenge }: ChallengePlay, { parts, failed }: Verdict): TemplateResult {
  const goalItem = (text: string, index: number) => {
    // A goal that is still open after a failed ending can no longer be reached.
    const isMissed = failed && challenge.ending !== null && parts[index] === 'open' && !parts.includes('broken');
    const state = isMissed ? 'broken' : (parts[index] ?? 'open');
    const stateName = html`<span class="unseen">${words.goalStates[state]} </span>`;
    return html`<li data-state=${state}><i aria-hidden="true"></i><span>${stateName}${text}</span></li>`;
  };
  return html`<div class="goal">
    <h3>${words.goal}</h3>
    <ul aria-live="polite">${challenge.goals.map(goalItem)}</ul>
  </div>`;
}

/** The verdict with its closing remark or its reason, and what can be done next. */
function outcomeView(play: ChallengePlay, { moves }: Verdict, shownRun: ShownRun): TemplateResult {
  const { outcome, reason, challenge, context } = play;
  const isSolved = outcome === 'solved';
  const score = `${words.solvedIn({ moves })} ${comparedWithFewest(challenge, moves)}`.trim();
  const solvedText = play.isOwnWork ? score : words.solutionWasShown;
  const headline = outcome && (isSolved ? solvedText : words.outcomes[outcome]);
  const hasNextLevel = isSolved && context.progress() !== null;
  // The live region is always there, so that screen readers notice what it gets.
  return html`<div class="outcome" data-news=${outcome ? `${outcome} ${moves}` : nothing}>
    <div role="status">
      ${headline && html`<p class="verdict">${headline}</p>`}
      ${isSolved && challenge.closing ? html`<p class="closing">${withGlossaryTerms(challenge.closing)}</p>` : nothing}
      ${reason && reasonView(challenge, reason, shownRun)}
    </div>
    <div class="outcome-links">
      ${reason ? undoButton(play) : nothing}
      ${outcome && moves > 0 ? actionButton(words.watchSlowly, 'plain', () => play.watchSlowly()) : nothing}
      ${reason?.question ? actionButton(words.askWhy, 'plain', () => play.askWhy(reason)) : nothing}
    </div>
    ${hasNextLevel ? actionButton(pageWords.nextLevel, 'primary', context.openNextLevel) : nothing}
  </div>`;
}

/** It stands below the reason while there is one, and otherwise with the hints. */
function undoButton({ context: { store } }: ChallengePlay): TemplateResult {
  return actionButton(pageWords.undo, 'plain', () => store.send({ kind: 'undo' }), store.state.actToUndo !== null);
}

function reasonView({ goals }: Challenge, { goal, sentences, place }: Reason, { position, timeline }: ShownRun) {
  const seconds = formatSeconds(place.time - timeline.begin.time);
  const when = place.position < position ? words.earlier({ seconds }) : '';
  const markedTerms = new Set<Term>();
  const item = (sentence: string) => html`<li>${withTerms(sentence, markedTerms)}</li>`;
  return html`<div class="reason"><p><b>${words.notMet({ goal: goals[goal] ?? '' })}</b> ${when}</p>
    <ul>${guard([sentences], () => sentences.map(item))}</ul></div>`;
}

/**
 * Compares `moves` with `fewest`, the length of the best known solution; `isShortest` says that none shorter exists.
 * Null only states it.
 */
function comparedWithFewest({ fewest, isShortest }: Challenge, moves: number | null): string {
  if (fewest === null) return '';
  if (moves !== null && moves <= fewest) return isShortest && moves === fewest ? words.isFewest : '';
  return isShortest ? words.fewest({ moves: fewest }) : words.bestKnown({ moves: fewest });
}

function moveButtons(play: ChallengePlay, verdict: Verdict): TemplateResult {
  const moveButton = ({ label, line, isAvailable }: Move) => {
    const refusal = isDecided(verdict) ? words.outcomes.failed : words.moveUnavailable;
    // A no-break space keeps "broker" and its number on one line. A setting's name may break after its dots.
    const parts = label.replace(/ (?=\d+$)/, '\u00a0').split(/(?<=[a-z]\.)(?=[a-z])/);
    return html`<button type="button" class="move" aria-disabled=${!isAvailable}
      @click=${() => (isAvailable ? play.move(line) : play.showNotice(refusal))}
      >${parts.map((part) => html`${part}<wbr />`)}</button>`;
  };
  return html`<div class="moves" role="group" aria-label=${words.moves}>
    <h3>${words.moves}</h3>
    <div>${play.moves.map(moveButton)}</div>
    <p class="quiet">${words.moveCount({ moves: verdict.moves })} ${comparedWithFewest(play.challenge, null)}</p>
  </div>`;
}

/** The one button that leads to the verdict. After a lost try it starts over. */
function mainButton(play: ChallengePlay): TemplateResult {
  const { store } = play.context;
  const { ending } = play.challenge;
  if (store.state.playing !== null) return actionButton(words.pause, 'primary', () => store.send({ kind: 'pause' }));
  if (play.outcome === 'failed') return actionButton(words.tryAgain, 'primary', () => play.restart());
  if (ending === null || play.hasEndingStarted) return actionButton(words.letItRun, 'primary', () => play.letItRun());
  return actionButton(words.startTest, 'primary', () => play.playLines(ending));
}

function timeControls(play: ChallengePlay, { time, timeline }: ShownRun): TemplateResult {
  const waitButton = (micros: number) =>
    html`<button type="button" class="plain" aria-label=${words.waitFor({ micros })}
      @click=${() => play.wait(micros)}>${formatDuration(micros)}</button>`;
  return html`<div class="challenge-time" role="group" aria-label=${words.time}>
    ${actionButton(words.oneStep, 'primary try', () => play.oneStep())} ${mainButton(play)}
    <div class="waits"><span aria-hidden="true">${words.wait}</span>${WAIT_BUTTON_MICROS.map(waitButton)}
      <span class="elapsed">${words.elapsed({ seconds: formatSeconds(time - timeline.begin.time) })}</span></div>
  </div>`;
}

/** The hints are shown one by one. A count above the number of hints means that the solution is shown instead. */
function hintsAndHelp(play: ChallengePlay, { solvedAt }: Verdict): TemplateResult {
  const { hints, solution } = play.challenge;
  const { store, notes, saveNotes, progress } = play.context;
  const shownCount = notes.hints;
  const { ownSolution } = play;
  const isOwnSolutionOutdated = ownSolution === undefined && Boolean(progress()?.solutions.length);
  const showSolution = () => {
    saveNotes({ hints: hints.length + 1 });
    void play.showSolution();
  };
  const offersHint = shownCount < hints.length && solvedAt === null;
  const hintLabel = shownCount === 0 ? words.hint : words.anotherHint;
  const isSolutionListed = shownCount > hints.length && solution !== '';
  const hintTexts = hints.slice(0, shownCount).map((text) => html`<p>${withGlossaryTerms(text)}</p>`);
  return html`<div class="hints" data-news=${shownCount > 0 ? `hint ${shownCount}` : nothing} role="status"
    aria-atomic="false" ?hidden=${solvedAt !== null && !store.state.story?.showsSolution}>
      ${isSolutionListed ? html`<p><b>${words.solution}</b></p><ol>${solutionSteps(play.challenge)}</ol>` : hintTexts}
    </div>
    ${isOwnSolutionOutdated ? html`<p class="quiet outdated">${words.solutionIsOutdated}</p>` : nothing}
    <div class="help-buttons">
      ${
        offersHint
          ? actionButton(hintLabel, 'plain', () => saveNotes({ hints: shownCount + 1 }))
          : solution && actionButton(words.showSolution, 'plain', showSolution)
      }
      ${play.reason ? nothing : undoButton(play)}
      ${actionButton(pageWords.startOver, 'plain', () => play.restart())}
      ${ownSolution && actionButton(words.replayOwnSolution, 'plain', () => play.replay(ownSolution))}
    </div>`;
}

/** The solution in the words of the buttons. A story line without a button is shown unchanged. */
function solutionSteps({ solution, moves, ending }: Challenge): TemplateResult[] {
  const labelOf = (line: string) => {
    const [, count, unit] = /^run (\d+)(ms|s)$/.exec(line) ?? [];
    if (count !== undefined) return words.waitFor({ micros: Number(count) * (unit === 's' ? 1_000_000 : 1_000) });
    return line === ending ? words.startTest : (moves.find((move) => move.line === line)?.label ?? line);
  };
  return solution.split('\n').flatMap((line) => (line === '' ? [] : html`<li>${labelOf(line)}</li>`));
}
