// The state of the page "Your cluster" and the actions that change it. The planner is the module, run in a worker, that
// reads a paste and answers questions about it. Its input is the pasted text with `Choices`: what the user has added or
// corrected. The analysis is replaced only after the planner has accepted a change.

import { causeOf } from '../../src/engine/download';
import { joinFiles, MAX_EDITABLE_CHARACTERS, type NamedText, nameOf, readTextFiles } from '../../src/text/file_text';
import { yourClusterLabels } from '../../src/text/labels/your_cluster';
import type { Words } from '../../src/text/words';
import type { Answer, AnswerView, Choices, Columns, Overview, Question } from '../../types/plan';
import { PlannerClient } from '../workers/planner';
import type { PlannerInput } from '../workers/planner_service';
import { InvalidInputError } from '../workers/worker_client';
import { MAX_STORED_CHARACTERS, NO_CHOICES, SAMPLE } from './inputs';
import { hasTarget } from './target';

/** The limit for files. It is twice the planner's limit for text, because UTF-16 files are twice as large. */
const MAX_MEBIBYTES = 128;
/** The grid shows this many partitions at first, and this many more on request. */
export const PARTITIONS_PER_PAGE = 40;

/**
 * The planner's answer with what it was made from. `overview` lists the brokers, topics and groups; `columns` are the
 * grid's partitions.
 */
export interface Analysis extends AnswerView {
  input: PlannerInput;
  /** What was understood of the input's text. Null if it can't be stored. */
  storableText: string | null;
  overview: Overview;
  question: Question;
  columns: Columns;
}

export class ClusterState {
  analysis: Analysis | null = null;
  /** The planner's answer to the sample below the paste field. */
  sampleAnswer: Answer | null = null;
  /** The text in the paste field; null while the answers are shown. */
  pasteFieldText: string | null = '';
  /** The earlier paste is too long to edit, so the field holds only text to append to it. */
  isAppendingToPaste = false;
  undoStack: readonly PlannerInput[] = [];
  /** The latest paste has replaced another cluster. */
  hasReplaced = false;
  /** The input that the planner is working on. Further changes build on it, so that none is lost. */
  pendingInput: PlannerInput | null = null;
  /** The planner has not finished reading that input. */
  isReading = false;
  /** Repeats the request that the user has stopped. Null if there is none. */
  resume: (() => void) | null = null;
  error: string | null = null;
  /** Counts rejected changes, so that a form can tell when to reset its fields. */
  rejectionCount = 0;
  notesOpen = true;
  builderOpen = false;
  /** The text in the grid's search field. */
  filter = '';
  /** How many partitions the grid, or the lag table, may show. */
  partitionLimit = PARTITIONS_PER_PAGE;
}

export class ClusterModel {
  readonly #words: Words;
  state = new ClusterState();
  readonly planner = new PlannerClient();
  /** The latest paste, which may turn out to be a story. */
  #latestPaste: PlannerInput | null = null;
  /** Aborted when a newer request starts, so that the older one's result is dropped. */
  #latestRequest = new AbortController();
  /** What `stop` merges into the state. */
  #stateOnStop: Partial<ClusterState> = {};
  #isLoadingColumns = false;

  constructor(
    words: Words,
    private readonly onChange: () => void,
    private readonly openStory: (story: string) => void,
  ) {
    this.#words = words;
  }

  set(change: Partial<ClusterState>): void {
    this.state = { ...this.state, ...change };
    this.onChange();
  }

  /** Imports a paste, or files. A story is opened on the stage instead. */
  async importText(content: string | readonly Blob[]): Promise<void> {
    try {
      const text = typeof content === 'string' ? content : await readWithinLimit(this.#words, content);
      const hasReplaced = this.state.analysis !== null || this.state.undoStack.length > 0;
      const name = typeof content !== 'string' && content.length === 1 ? nameOf(content[0]) : undefined;
      this.#latestPaste = { text, choices: NO_CHOICES, ...(name !== undefined && { name }) };
      this.open(this.#latestPaste, { hasReplaced });
    } catch (error) {
      this.#fail(error);
    }
  }

  /** Shows what the tab has stored. It is reduced first, because earlier releases stored every line. */
  async restore(input: PlannerInput): Promise<void> {
    const { signal } = this.#latestRequest;
    this.#stateOnStop = { resume: () => void this.open(input) };
    this.set({ pendingInput: input, isReading: true });
    const text = await this.#storableText(input).catch(() => null);
    if (!signal.aborted) this.open({ ...input, text: text ?? input.text });
  }

  /** If the planner cannot be loaded, the sample stays without its answer, and the first paste reports the cause. */
  async answerSample(): Promise<void> {
    if ((this.state.sampleAnswer ?? this.state.analysis ?? this.state.pendingInput) !== null) return;
    const asked = this.planner.ask(SAMPLE.input, { kind: 'answer', question: SAMPLE.question });
    this.set({ sampleAnswer: await asked.then(({ answer }) => answer).catch(() => null) });
  }

  editPaste(): void {
    const text = this.state.analysis?.input.text ?? '';
    const isAppendingToPaste = text.length > MAX_EDITABLE_CHARACTERS;
    this.set({ pasteFieldText: isAppendingToPaste ? '' : text, isAppendingToPaste, error: null });
  }

  /** Submits the text of the paste field. The choices are kept if the new text contains all of the old one. */
  submitPasteField(pasteFieldText: string): void {
    const input = this.state.analysis?.input;
    const text =
      input && this.state.isAppendingToPaste ? this.#joined(input, { text: pasteFieldText }) : pasteFieldText;
    const isExtended = input !== undefined && input.text !== '' && text.includes(input.text.trim());
    this.open({ text, choices: isExtended ? input.choices : NO_CHOICES });
  }

  /** Merges the latest paste into the cluster that it replaced. */
  addToPrevious(): void {
    const previous = this.state.undoStack.at(-1);
    const latest = this.state.analysis?.input;
    if (previous && latest) this.open({ text: this.#joined(previous, latest), choices: previous.choices });
  }

  /** An added paste counts as a file of its own, so that it doesn't continue what the earlier text was saying. */
  #joined(earlier: NamedText, added: NamedText): string {
    return joinFiles([earlier, { name: yourClusterLabels(this.#words).addedPaste, ...added }]);
  }

  /**
   * Shows a new input, with the question that the planner suggests for it. `stateOnSuccess` is merged into the state if
   * the planner accepts the input.
   */
  open(input: PlannerInput, stateOnSuccess: Partial<ClusterState> = {}): void {
    // If the planner rejects the text, it stays in the field so that the user can correct it.
    const isEditable = input.text.length <= MAX_EDITABLE_CHARACTERS;
    const stateOnFailure = isEditable ? { pasteFieldText: input.text, isAppendingToPaste: false } : {};
    void this.#request(input, null, { notesOpen: true, filter: '', ...stateOnSuccess }, stateOnFailure);
  }

  /**
   * Changes which partitions the grid shows. If a request is under way, that request catches up on a changed filter.
   */
  async showColumns(change: Partial<Pick<ClusterState, 'filter' | 'partitionLimit'>>): Promise<void> {
    this.set(change);
    const { analysis, filter, partitionLimit, pendingInput } = this.state;
    if (analysis === null || pendingInput !== null || this.#isLoadingColumns) return;
    this.#isLoadingColumns = true;
    try {
      const { input, question } = analysis;
      const columns = await this.planner.ask(input, { kind: 'columns', question, filter, limit: partitionLimit });
      this.#isLoadingColumns = false;
      if (this.state.analysis === analysis) this.set({ analysis: { ...analysis, columns } });
      if (this.state.filter !== filter || this.state.partitionLimit !== partitionLimit) await this.showColumns({});
    } catch (error) {
      this.#fail(error);
    }
  }

  ask(question: Question): void {
    const input = this.state.pendingInput ?? this.state.analysis?.input;
    if (input) void this.#request(input, question, { notesOpen: false });
  }

  /** Changes the user's choices about the cluster, such as added brokers, and asks the current question again. */
  changeChoices(change: (choices: Choices) => Partial<Choices>): void {
    const { analysis } = this.state;
    if (analysis === null) return;
    const { choices, ...input } = this.state.pendingInput ?? analysis.input;
    void this.#request({ ...input, choices: { ...choices, ...change(choices) } }, analysis.question, {});
  }

  showRejection(error: string): void {
    this.set({ error, rejectionCount: this.state.rejectionCount + 1 });
  }

  /** Ends the planner's work. The input is kept, so that it can be tried again. */
  stop(): void {
    this.#latestRequest.abort();
    this.planner.stop();
    this.set({ ...this.#stateOnStop, pendingInput: null });
  }

  undo(): void {
    const { undoStack, analysis } = this.state;
    const previous = undoStack.at(-1);
    if (previous) void this.#request(previous, analysis?.question ?? null, { undoStack: undoStack.slice(0, -1) });
  }

  /**
   * Shows the planner's answer, unless a newer request starts. If `requested` is null or does not apply, the planner
   * picks the question.
   */
  async #request(
    input: PlannerInput,
    requested: Question | null,
    stateOnSuccess: Partial<ClusterState>,
    stateOnFailure: Partial<ClusterState> = {},
  ): Promise<void> {
    this.#latestRequest.abort();
    this.#latestRequest = new AbortController();
    const { signal } = this.#latestRequest;
    const { analysis: oldAnalysis, undoStack } = this.state;
    this.#isLoadingColumns = false;
    const isNewInput = oldAnalysis?.input !== input;
    const resume = () => void this.#request(input, requested, stateOnSuccess, stateOnFailure);
    this.#stateOnStop = { ...stateOnFailure, resume };
    this.set({ pendingInput: input, isReading: isNewInput, resume: null, error: null });
    try {
      if (isNewInput && input === this.#latestPaste && (await this.planner.ask(input, { kind: 'is-story' }))) {
        signal.throwIfAborted();
        this.set({ pendingInput: null });
        return this.openStory(input.text);
      }
      signal.throwIfAborted();
      const overview =
        oldAnalysis?.input === input ? oldAnalysis.overview : await this.planner.ask(input, { kind: 'overview' });
      const question = requested && canBeAsked(requested, overview) ? requested : overview.suggested;
      signal.throwIfAborted();
      if (isNewInput) this.set({ isReading: false });
      const answer = await this.planner.ask(input, { kind: 'answer', question });
      signal.throwIfAborted();
      const storableText =
        oldAnalysis?.input.text === input.text ? oldAnalysis.storableText : await this.#storableText(input);
      signal.throwIfAborted();
      const filter = stateOnSuccess.filter ?? this.state.filter;
      const columns = await this.planner.ask(input, { kind: 'columns', question, filter, limit: PARTITIONS_PER_PAGE });
      signal.throwIfAborted();
      this.set({
        analysis: { input, storableText, overview, question, columns, ...answer },
        undoStack: oldAnalysis && isNewInput ? [...undoStack, oldAnalysis.input] : undoStack,
        pasteFieldText: null,
        isAppendingToPaste: false,
        hasReplaced: false,
        pendingInput: null,
        partitionLimit: PARTITIONS_PER_PAGE,
        ...stateOnSuccess,
      });
      const hasUserTypedMeanwhile = this.state.filter !== filter;
      if (hasUserTypedMeanwhile) await this.showColumns({});
    } catch (error) {
      if (!signal.aborted) this.#fail(error, stateOnFailure);
    }
  }

  async #storableText(input: PlannerInput): Promise<string | null> {
    return input.text.length < MAX_STORED_CHARACTERS ? this.planner.ask(input, { kind: 'storable-text' }) : null;
  }

  #fail(error: unknown, change: Partial<ClusterState> = {}): void {
    this.#isLoadingColumns = false;
    this.set({ ...change, pendingInput: null });
    this.showRejection(
      error instanceof InvalidInputError
        ? error.message
        : yourClusterLabels(this.#words).failed({ detail: causeOf(error) }),
    );
  }
}

async function readWithinLimit(words: Words, files: readonly Blob[]): Promise<string> {
  const bytes = files.reduce((sum, file) => sum + file.size, 0);
  if (bytes > MAX_MEBIBYTES * 2 ** 20)
    throw new InvalidInputError(yourClusterLabels(words).tooLarge({ mebibytes: MAX_MEBIBYTES }));
  return readTextFiles(files);
}

/** Whether the cluster has what the question is about. */
function canBeAsked(question: Question, overview: Overview): boolean {
  if (question.kind === 'reassignment') return overview.hasReassignment;
  if (question.kind === 'controllers') return overview.controllers.length > 0;
  if (question.kind === 'lag') return overview.groups.some(({ name }) => name === question.group);
  return question.kind !== 'what-if' || hasTarget(question.target, overview);
}
