// What the dock shows at the position on screen. Nothing is read from the run while the dock and the popover of
// *Why* are closed.

import type { Viewport } from '../../src/engine/viewport';
import { LOG_LINES } from '../../src/model/run/recent_events';
import type { AnyRun } from '../../src/model/run/reel_run';
import { isTabOpen } from '../../src/model/store/dock';
import { hasOpenedStory, initialState, type ShownRun, type State } from '../../src/model/store/state';
import type { Store } from '../../src/model/store/store';
import { isServer } from '../../src/model/subjects/entity';
import { partitionInView } from '../../src/model/subjects/partition_in_view';
import { nodeOf } from '../../src/model/subjects/target';
import { changeDetector } from '../../src/panel/widgets';
import type { Answer, ExplainedMetric, Fix, InspectorContent, LogLine } from '../../types/explain';
import type { Board, Question } from '../../types/view';
import { LedgerState } from './ledger_state';

/** The content of the tabs *Why* and *Selection*. */
export interface Explanation {
  question: Question | null;
  answer: Answer | null;
  /** What would end the problem that the answer is about. Null without one, and until the engine has found it. */
  fix: Fix | null;
  /** Null without a selection, and until the engine has loaded. */
  inspectorContent: InspectorContent | null;
  /** The metrics of the selected broker or controller. */
  metrics: ExplainedMetric[];
}

const NO_EXPLANATION: Explanation = { question: null, answer: null, fix: null, inspectorContent: null, metrics: [] };

export class DockState {
  log: readonly LogLine[] = [];
  explanation = NO_EXPLANATION;
  /** The partition that the produce form's key hashes to; null without a key. */
  keyPartition: number | null = null;
  /** Null while its tab is closed. */
  ledger: LedgerState | null = null;
  #awaitingFix: Question | null = null;
  #followedState = initialState;
  readonly #hasMoved = changeDetector();
  readonly #hasNewEvent = changeDetector();
  readonly #hasNewSubject = changeDetector();
  readonly #hasNewProblem = changeDetector();
  readonly #hasNewKey = changeDetector();

  constructor(private readonly store: Store) {}

  /** Call this after each change of the store's state. */
  follow(): void {
    const { store } = this;
    const { state } = store;
    if (!isTabOpen(state, 'ledger') || hasOpenedStory(this.#followedState, state)) this.ledger = null;
    if (isTabOpen(state, 'ledger')) this.ledger ??= new LedgerState(store);
    this.#followedState = state;
    if (state.sideOpen || state.answerAt)
      store.readForDock((run, shownRun, viewport) => this.#read(run, state, shownRun, viewport));
    this.ledger?.follow();
  }

  #read(run: AnyRun, state: State, { board, timeline, focus }: ShownRun, viewport: Viewport): void {
    const { frames, session } = run;
    const { position } = board;
    const { selected, userQuestion, openPartition, draft } = state;
    // Most steps add no event. The lines are then kept, so that they are neither formatted nor drawn again.
    if (
      this.#hasMoved(board, timeline) &&
      this.#hasNewEvent(timeline, frames.latestEvents(position, 1).at(-1)?.position)
    )
      this.log = frames.log(position, LOG_LINES);
    const partition = partitionInView(board, selected, openPartition, focus)?.name ?? null;
    if (this.#hasNewSubject(board, selected, userQuestion, partition)) {
      const explanation = explain(run, state, board, viewport, partition);
      const { question, answer } = explanation;
      const problem = JSON.stringify([question, answer?.summary?.[0]]);
      // While the fix for the same problem is tried again, the previous one stays.
      const fix = this.#hasNewProblem(problem, session, timeline.acts.at(-1)) ? null : this.explanation.fix;
      this.explanation = { ...explanation, fix };
      this.#awaitingFix = answer?.summary ? question : null;
    }
    if (session && this.#awaitingFix && this.store.advice.isReady(position, this.#awaitingFix)) {
      this.explanation = { ...this.explanation, fix: session.fixAt(position, this.#awaitingFix) };
      this.#awaitingFix = null;
    }
    if (this.#hasNewKey(board, draft.topic, draft.key))
      this.keyPartition = draft.key === '' ? null : (session?.partitionAt(position, draft.topic, draft.key) ?? null);
  }
}

/**
 * *Why* answers the user's question, else the first one about the selection, else that about the worst problem, else
 * that about the high watermark. In a story, which shows its problems on purpose, the worst one waits for a user's act.
 */
function explain(
  { frames, session, timeline }: AnyRun,
  { selected, userQuestion }: State,
  board: Board,
  viewport: Viewport,
  partition: string | null,
): Omit<Explanation, 'fix'> {
  const inspectorContent = selected && (session?.inspect(board.position, viewport, selected) ?? null);
  const hasUsersProblem = board.problems !== undefined && timeline.acts.some(({ isUserAction }) => isUserAction);
  const candidates: (Question | null | undefined)[] = [
    userQuestion ?? inspectorContent?.questions[0]?.question,
    hasUsersProblem && selected === null ? { kind: 'problem', about: 'worst' } : null,
    partition === null ? null : { kind: 'high-watermark', partition },
  ];
  let question: Question | null = null;
  let answer: Answer | null = null;
  for (const candidate of candidates) {
    if (!candidate || answer?.summary || answer?.chain.length) continue;
    question = candidate;
    answer = frames.answerAt(board.position, candidate);
  }
  const server = selected && isServer(selected) ? nodeOf(board, selected) : null;
  const metrics = server === null || session === null ? [] : session.metricsAt(board.position, server);
  return { question, answer, inspectorContent, metrics };
}
