// Draws a challenge: the task above the stage, and beside the stage the goal, the moves, the time controls and the hints.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Challenge, Verdict } from '../engine/view';
import type { ShownRun, State } from '../model/state';
import { withTerms } from '../panel/terms';
import { pageWords } from '../text/page';
import { challengeWords as words } from '../text/learn';
import { formatSeconds, formatDuration } from '../text/quantity';
import type { ChallengePlay } from './challenge';

/** The durations (µs) that the wait buttons offer. */
const WAITS = [100_000, 1_000_000, 10_000_000];

/** A button that is off stays focusable, so that the keyboard does not lose its place. */
const action = (label: unknown, className: string, press: () => unknown, isEnabled = true) =>
  html`<button type="button" class=${className} aria-disabled=${!isEnabled} @click=${() => isEnabled && press()}>${label}</button>`;

/** A label does not wrap between "broker" and its number. */
const withUnbrokenNumber = (label: string) => label.replace(/ (?=\d+$)/, '\u00a0');

const withGlossaryTerms = (text: string) => guard([text], () => withTerms(text));

export function challengeView(play: ChallengePlay, state: State, shown: ShownRun, navigation: unknown): unknown {
  const { challenge, verdict, notice } = play;
  if (verdict === null) return nothing;
  const statusLine = notice || status(play, state, shown, verdict);
  return html`<section class="task" aria-labelledby="task">
      <h2 id="task">${challenge.title}</h2>
      <p class="situation">${withGlossaryTerms(challenge.text)}</p>
      <p class="now">${statusLine || words.timeIsPaused}</p>
    </section>
    <section class="lesson-card challenge" part="lesson" aria-label=${words.goal}>
      ${goal(play, verdict)} ${moves(play, verdict)}
      <div class="lesson-help">${help(play, state, verdict)}${navigation}</div>
    </section>
    ${timeControls(play, state, shown)}`;
}

/** Of the narration only the headline is shown. Its further sentences assume the clients and the pace of free play. */
function status(play: ChallengePlay, { idleStop: stopped }: State, { caption, narration }: ShownRun, verdict: Verdict): unknown {
  const isStuck = stopped !== null && verdict.solvedAt === null && !verdict.failed && play.challenge.ending === null;
  const more = isStuck ? words.atRest : narration === null ? (caption?.text ?? '') : '';
  return caption === null ? more : html`<b>${caption.headline}</b> ${withGlossaryTerms(more)}`;
}

function goal(play: ChallengePlay, { parts, moves, solvedAt, failed }: Verdict): TemplateResult {
  const { goals, closing, ending } = play.challenge;
  const isSolved = solvedAt !== null;
  const next = isSolved ? play.context.nextLevel() : null;
  const part = (text: string, index: number) => {
    const isMissed = failed && ending !== null && parts[index] === 'open';
    const state = isMissed ? 'broken' : (parts[index] ?? 'open');
    return html`<li data-state=${state}><i aria-hidden="true"></i><span><span class="unseen">${words.goalStates[state]} </span>${text}</span></li>`;
  };
  const solved = () =>
    play.isOwnWork ? `${words.solvedIn(moves)} ${comparedWithFewest(play.challenge, moves)}`.trim() : words.solutionWasShown;
  const outcome = isSolved ? solved() : failed ? words.failed : '';
  return html`<div class="goal" data-news=${isSolved ? 'solved' : failed ? 'failed' : nothing}>
    <h3>${words.goal}</h3>
    <div role="status" aria-atomic="false">
      <ul>${goals.map(part)}</ul>
      ${outcome ? html`<p class="verdict">${outcome}</p>` : nothing}
      ${!outcome && play.isFinishing ? html`<p class="quiet">${words.testIsRunning}</p>` : nothing}
      ${isSolved && closing ? html`<p class="closing">${withGlossaryTerms(closing)}</p>` : nothing}
    </div>
    ${next === null ? nothing : action(pageWords.nextLevel, 'primary', next)}
  </div>`;
}

/** How a number of moves compares with the shortest solution. `moves` is null while the player is still at it. */
function comparedWithFewest({ fewest, isShortest }: Challenge, moves: number | null): string {
  if (fewest === null) return '';
  if (moves !== null && moves <= fewest) return isShortest && moves === fewest ? words.isFewest : '';
  return isShortest ? words.fewest(fewest) : words.bestKnown(fewest);
}

function moves(play: ChallengePlay, { available, moves, solvedAt, failed }: Verdict): TemplateResult {
  const { challenge } = play;
  const { ending } = challenge;
  const isOver = solvedAt !== null || failed;
  const move = ({ label, line }: Challenge['moves'][number], index: number) => {
    const isEnabled = !isOver && available[index] === true;
    const press = () => (isEnabled ? play.move(line) : play.say(isOver ? words.failed : words.moveUnavailable));
    return html`<button type="button" class="move" aria-disabled=${!isEnabled} @click=${press}>${withUnbrokenNumber(label)}</button>`;
  };
  return html`<div class="moves" role="group" aria-label=${words.moves} ?data-solved=${solvedAt !== null}>
    <h3>${words.moves}</h3>
    <div>${challenge.moves.map(move)}${ending === null ? nothing : action(words.startTest, 'move finish', () => play.play(ending), !isOver && !play.isFinishing)}</div>
    <p class="quiet">${words.moveCount(moves)} ${comparedWithFewest(challenge, null)}</p>
  </div>`;
}

function timeControls(play: ChallengePlay, { playing }: State, { time, timeline }: ShownRun): TemplateResult {
  const pause = () => play.context.store.send({ kind: 'pause' });
  const waitButton = (micros: number) =>
    html`<button type="button" class="plain" aria-label=${words.waitFor(micros)} @click=${() => play.wait(micros)}>${formatDuration(micros)}</button>`;
  return html`<div class="challenge-time" role="group" aria-label=${words.time}>
    ${action(words.oneStep, 'primary try', () => play.step())}
    ${playing === null ? action(words.letItRun, 'primary', () => play.run()) : action(words.pause, 'primary', pause)}
    <div class="waits"><span aria-hidden="true">${words.wait}</span>${WAITS.map(waitButton)}
      <span class="elapsed">${words.elapsed(formatSeconds(time - timeline.begin.time))}</span></div>
  </div>`;
}

function help(play: ChallengePlay, { actToUndo, story }: State, { solvedAt }: Verdict): TemplateResult {
  const { challenge, context } = play;
  const { hints } = context.notes();
  const ownSolution = context.progress()?.solutions[0];
  const showSolution = () => {
    context.note({ hints: challenge.hints.length + 1 });
    void play.showSolution();
  };
  const hint = () =>
    action(hints === 0 ? words.hint : words.anotherHint, 'plain', () => context.note({ hints: hints + 1 }));
  const offer =
    hints < challenge.hints.length && solvedAt === null
      ? hint()
      : challenge.solution && action(words.showSolution, 'plain', showSolution);
  // `hints` counts the hints shown so far. `showSolution` sets it to one more than the challenge has.
  const isSolutionListed = hints > challenge.hints.length && challenge.solution !== '';
  return html`<div class="hints" data-news=${hints > 0 ? `hint ${hints}` : nothing} role="status" aria-atomic="false" ?hidden=${solvedAt !== null && !story?.showsSolution}>
      ${challenge.hints.slice(0, isSolutionListed ? 0 : hints).map((text) => html`<p>${withGlossaryTerms(text)}</p>`)}
      ${isSolutionListed ? html`<p><b>${words.solution}</b></p><ol>${solutionSteps(challenge)}</ol>` : nothing}
    </div>
    <div class="help-buttons">
      ${offer}
      ${action(pageWords.undo, 'plain', () => context.store.send({ kind: 'undo' }), actToUndo !== null)}
      ${action(pageWords.startOver, 'plain', () => play.restart())}
      ${ownSolution?.text ? action(words.replayOwnSolution, 'plain', () => play.replay(ownSolution.text)) : nothing}
    </div>`;
}

/** The solution in the words of the buttons. A line that has no button stands as it is. */
function solutionSteps({ solution, moves, ending }: Challenge): TemplateResult[] {
  const inWords = (line: string) => {
    const [, count, unit] = /^run (\d+)(ms|s)$/.exec(line) ?? [];
    if (count !== undefined) return words.waitFor(Number(count) * (unit === 's' ? 1_000_000 : 1_000));
    return line === ending ? words.startTest : (moves.find((move) => move.line === line)?.label ?? line);
  };
  return solution.split('\n').flatMap((line) => (line === '' ? [] : html`<li>${inWords(line)}</li>`));
}
