// Draws a challenge: the task above the stage, and beside the stage the goals, the moves, the time controls and the
// hints. A verdict is the engine's judgement of the goals. An ending is a story line that puts the learner's moves to
// the test. An element with `data-news` is scrolled into view when that attribute changes. `navigation` has the links
// to other levels.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Challenge, Verdict } from '../engine/view';
import type { ShownRun } from '../model/store/state';
import { withTerms } from '../panel/terms';
import { challengeWords as words } from '../text/labels/challenge';
import { pageWords } from '../text/labels/page';
import { formatDuration } from '../text/phrases';
import { formatSeconds } from '../text/quantity';
import { type ChallengePlay, isDecided } from './challenge';

const WAIT_BUTTON_MICROS = [100_000, 1_000_000, 10_000_000];

/** A disabled button stays focusable, so that the keyboard does not lose its place. */
const actionButton = (label: unknown, className: string, onClick: () => unknown, isEnabled = true) =>
  html`<button type="button" class=${className} aria-disabled=${!isEnabled}
    @click=${() => isEnabled && onClick()}>${label}</button>`;

const withGlossaryTerms = (text: string) => guard([text], () => withTerms(text));

export function challengeView(play: ChallengePlay, shownRun: ShownRun, navigation: unknown): unknown {
  const { challenge, verdict, notice } = play;
  if (verdict === null) return nothing;
  return html`<section class="task" aria-labelledby="task">
      <h2 id="task">${challenge.title}</h2>
      <p class="situation">${withGlossaryTerms(challenge.text)}</p>
      <p class="now">${notice || statusLine(play, shownRun) || words.timeIsPaused}</p>
    </section>
    <section class="lesson-card challenge" part="lesson" aria-label=${words.goal}>
      ${goalList(play, verdict)} ${moveButtons(play, verdict)}
      <div class="lesson-help">${hintsAndHelp(play, verdict)}${navigation}</div>
    </section>
    ${timeControls(play, shownRun)}`;
}

/**
 * After a move the caption is the engine's narration of it. Only its headline is shown, since the rest assumes free
 * play.
 */
function statusLine({ context, challenge, verdict }: ChallengePlay, { caption, narration }: ShownRun): unknown {
  const hasStoppedForIdleness = context.store.state.idleNotice !== null;
  const isStuck = hasStoppedForIdleness && !isDecided(verdict) && challenge.ending === null;
  const storyText = narration === null ? (caption?.text ?? '') : '';
  const text = isStuck ? words.atRest : storyText;
  return caption === null ? text : html`<b>${caption.headline}</b> ${withGlossaryTerms(text)}`;
}

function goalList(play: ChallengePlay, { parts: goalStates, moves, solvedAt, failed }: Verdict): TemplateResult {
  const { goals, closing: closingRemark, ending } = play.challenge;
  const isSolved = solvedAt !== null;
  const isCourseLevel = play.context.progress() !== null;
  const goalItem = (text: string, index: number) => {
    // A goal that is still open after a failed ending can no longer be reached.
    const isMissed = failed && ending !== null && goalStates[index] === 'open';
    const state = isMissed ? 'broken' : (goalStates[index] ?? 'open');
    const stateName = html`<span class="unseen">${words.goalStates[state]} </span>`;
    return html`<li data-state=${state}><i aria-hidden="true"></i><span>${stateName}${text}</span></li>`;
  };
  const score = `${words.solvedIn({ moves })} ${comparedWithFewest(play.challenge, moves)}`.trim();
  const solvedText = () => (play.isOwnWork ? score : words.solutionWasShown);
  const outcome = isSolved ? solvedText() : failed && words.failed;
  const news = isSolved ? 'solved' : 'failed';
  return html`<div class="goal" data-news=${outcome ? news : nothing}>
    <h3>${words.goal}</h3>
    <div role="status" aria-atomic="false">
      <ul>${goals.map(goalItem)}</ul>
      ${outcome ? html`<p class="verdict">${outcome}</p>` : nothing}
      ${!outcome && play.hasEndingStarted ? html`<p class="quiet">${words.testIsRunning}</p>` : nothing}
      ${isSolved && closingRemark ? html`<p class="closing">${withGlossaryTerms(closingRemark)}</p>` : nothing}
    </div>
    ${isSolved && isCourseLevel ? actionButton(pageWords.nextLevel, 'primary', play.context.openNextLevel) : nothing}
  </div>`;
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
  const { challenge } = play;
  const { ending } = challenge;
  const isOver = isDecided(verdict);
  const moveButton = ({ label, line }: Challenge['moves'][number], index: number) => {
    const isEnabled = !isOver && verdict.available[index] === true;
    const onClick = () =>
      isEnabled ? play.move(line) : play.showNotice(isOver ? words.failed : words.moveUnavailable);
    // A no-break space keeps "broker" and its number on one line.
    return html`<button type="button" class="move" aria-disabled=${!isEnabled}
      @click=${onClick}>${label.replace(/ (?=\d+$)/, '\u00a0')}</button>`;
  };
  const canStartEnding = !isOver && !play.hasEndingStarted;
  const finishButton =
    ending && actionButton(words.startTest, 'move finish', () => play.playLines(ending), canStartEnding);
  return html`<div class="moves" role="group" aria-label=${words.moves} ?data-solved=${verdict.solvedAt !== null}>
    <h3>${words.moves}</h3>
    <div>
      ${challenge.moves.map(moveButton)}${finishButton}
    </div>
    <p class="quiet">${words.moveCount({ moves: verdict.moves })} ${comparedWithFewest(challenge, null)}</p>
  </div>`;
}

function timeControls(play: ChallengePlay, { time, timeline }: ShownRun): TemplateResult {
  const { store } = play.context;
  const waitButton = (micros: number) =>
    html`<button type="button" class="plain" aria-label=${words.waitFor({ micros })}
      @click=${() => play.wait(micros)}>${formatDuration(micros)}</button>`;
  return html`<div class="challenge-time" role="group" aria-label=${words.time}>
    ${actionButton(words.oneStep, 'primary try', () => play.oneStep())}
    ${
      store.state.playing === null
        ? actionButton(words.letItRun, 'primary', () => play.letItRun())
        : actionButton(words.pause, 'primary', () => store.send({ kind: 'pause' }))
    }
    <div class="waits"><span aria-hidden="true">${words.wait}</span>${WAIT_BUTTON_MICROS.map(waitButton)}
      <span class="elapsed">${words.elapsed({ seconds: formatSeconds(time - timeline.begin.time) })}</span></div>
  </div>`;
}

/** The hints are shown one by one. A count above the number of hints means that the solution is shown instead. */
function hintsAndHelp(play: ChallengePlay, { solvedAt }: Verdict): TemplateResult {
  const { hints, solution } = play.challenge;
  const { store, notes, saveNotes, progress } = play.context;
  const shownCount = notes.hints;
  const ownSolution = progress()?.solutions[0]?.text;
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
    <div class="help-buttons">
      ${
        offersHint
          ? actionButton(hintLabel, 'plain', () => saveNotes({ hints: shownCount + 1 }))
          : solution && actionButton(words.showSolution, 'plain', showSolution)
      }
      ${actionButton(pageWords.undo, 'plain', () => store.send({ kind: 'undo' }), store.state.actToUndo !== null)}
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
