// The state of the Your cluster page and the actions that change it. The result is replaced only after the planner accepts a change.

import type { AnswerView, Choices, Columns, Overview, Question } from '../engine/plan';
import { PlannerClient } from '../engine/planner';
import type { PlannerInput } from '../engine/planner_service';
import { InvalidInputError } from '../engine/worker_client';
import { clusterWords as words } from '../text/cluster';
import { fileText } from '../text/file_text';
import { noChoices } from './inputs';

/** Twice the limit of the planner (the module that reads a paste and answers), because UTF-16 files are twice as large. */
const MAX_MEBIBYTES = 128;
/** A text area with more than this stalls the page. */
const EDITABLE_CHARACTERS = 300_000;
/** The grid shows this many partitions at first, and this many more on request. */
export const COLUMNS = 40;

export interface Result extends AnswerView {
  input: PlannerInput;
  overview: Overview;
  question: Question;
  columns: Columns;
}

export interface ClusterState {
  result: Result | null;
  /** The text in the paste field; null while the answers are shown. */
  draft: string | null;
  /** The paste is too long for the field, so the field holds only what is to be added. */
  isAdding: boolean;
  /** Earlier inputs, for Undo. */
  undoStack: readonly PlannerInput[];
  /** The latest paste has replaced another cluster. */
  hasReplaced: boolean;
  isBusy: boolean;
  error: string | null;
  /** How many changes were refused so far. */
  refusals: number;
  notesOpen: boolean;
  builderOpen: boolean;
  filter: string;
  /** How many partitions the grid, or the lag table, may show. */
  columns: number;
}

export class ClusterModel {
  state: ClusterState = {
    result: null,
    draft: '',
    isAdding: false,
    undoStack: [],
    hasReplaced: false,
    isBusy: false,
    error: null,
    refusals: 0,
    notesOpen: true,
    builderOpen: false,
    filter: '',
    columns: COLUMNS,
  };
  readonly #planner = new PlannerClient();
  readonly #play: (story: string) => void;
  readonly #changed: () => void;
  /** The input of the pending request. Further changes build on it, so that none is lost. */
  #pending: PlannerInput | null = null;
  /** The latest paste, which may turn out to be a story. */
  #latestPaste: PlannerInput | null = null;
  /** Numbers the requests, so that a stale result is dropped. */
  #requestCount = 0;
  #isLoadingColumns = false;

  /** `play` opens a story on the stage. */
  constructor(changed: () => void, play: (story: string) => void) {
    this.#play = play;
    this.#changed = changed;
  }

  set(change: Partial<ClusterState>): void {
    this.state = { ...this.state, ...change };
    this.#changed();
  }

  end(): void {
    this.#planner.stop();
  }

  /** Imports a paste, or files that are read as one text. A story is opened on the stage instead. */
  async importText(content: string | readonly Blob[]): Promise<void> {
    try {
      const text = typeof content === 'string' ? content : await textOf(content);
      const hasReplaced = this.state.result !== null || this.state.undoStack.length > 0;
      this.#latestPaste = { text, choices: noChoices };
      this.open(this.#latestPaste, { hasReplaced });
    } catch (error) {
      this.#fail(error);
    }
  }

  editPaste(): void {
    const text = this.state.result?.input.text ?? '';
    const isAdding = text.length > EDITABLE_CHARACTERS;
    this.set({ draft: isAdding ? '' : text, isAdding, error: null });
  }

  /** Reads the paste field. Choices are kept if the text was only added to. */
  readDraft(draft: string): void {
    const input = this.state.result?.input;
    const text = this.state.isAdding ? `${input?.text}\n${draft}` : draft;
    const isExtended = input !== undefined && input.text !== '' && text.includes(input.text.trim());
    this.open({ text, choices: isExtended ? input.choices : noChoices });
  }

  addToPrevious(): void {
    const previous = this.state.undoStack.at(-1);
    if (previous) this.open({ ...previous, text: `${previous.text}\n${this.state.result?.input.text}` });
  }

  open(input: PlannerInput, onSuccess: Partial<ClusterState> = {}): void {
    // If the planner rejects the text, it stays in the field so that the user can correct it.
    const isEditable = input.text.length <= EDITABLE_CHARACTERS;
    const onFailure = isEditable ? { draft: input.text, isAdding: false } : {};
    void this.#run(input, null, { notesOpen: true, filter: '', ...onSuccess }, onFailure);
  }

  /** Changes which partitions the grid shows. Changes made while a request is pending are coalesced. */
  async showColumns(change: Partial<Pick<ClusterState, 'filter' | 'columns'>>): Promise<void> {
    this.set(change);
    const { result, filter, columns: limit, isBusy } = this.state;
    if (result === null || isBusy || this.#isLoadingColumns) return;
    this.#isLoadingColumns = true;
    try {
      const columns = await this.#planner.columns(result.input, result.question, filter, limit);
      this.#isLoadingColumns = false;
      if (this.state.result === result) this.set({ result: { ...result, columns } });
      if (this.state.filter !== filter || this.state.columns !== limit) await this.showColumns({});
    } catch (error) {
      this.#fail(error);
    }
  }

  ask(question: Question): void {
    const input = this.#pending ?? this.state.result?.input;
    if (input) void this.#run(input, question, { notesOpen: false });
  }

  /** Changes the user's choices about the cluster, such as added brokers, and asks the current question again. */
  choose(change: (choices: Choices) => Partial<Choices>): void {
    const { result } = this.state;
    if (result === null) return;
    const { text, choices } = this.#pending ?? result.input;
    void this.#run({ text, choices: { ...choices, ...change(choices) } }, result.question, {});
  }

  refuse(error: string): void {
    this.set({ error, refusals: this.state.refusals + 1 });
  }

  undo(): void {
    const { undoStack, result } = this.state;
    const previous = undoStack.at(-1);
    if (previous) void this.#run(previous, result?.question ?? null, { undoStack: undoStack.slice(0, -1) });
  }

  /** Asks the planner, and shows its answer unless a newer request has started. A null question means the suggested one. */
  async #run(
    input: PlannerInput,
    requested: Question | null,
    onSuccess: Partial<ClusterState>,
    onFailure: Partial<ClusterState> = {},
  ): Promise<void> {
    const requestNumber = ++this.#requestCount;
    const { result: before, undoStack } = this.state;
    this.#pending = input;
    this.#isLoadingColumns = false;
    this.set({ isBusy: true, error: null });
    try {
      if (input === this.#latestPaste && before?.input !== input && (await this.#planner.isStory(input))) {
        if (requestNumber !== this.#requestCount) return;
        this.#pending = null;
        this.set({ isBusy: false });
        return this.#play(input.text);
      }
      const overview = before?.input === input ? before.overview : await this.#planner.overview(input);
      const question = applicableQuestion(requested, overview);
      if (requestNumber !== this.#requestCount) return;
      const view = await this.#planner.answer(input, question);
      if (requestNumber !== this.#requestCount) return;
      const filter = onSuccess.filter ?? this.state.filter;
      const columns = await this.#planner.columns(input, question, filter, COLUMNS);
      if (requestNumber !== this.#requestCount) return;
      this.#pending = null;
      this.set({
        result: { input, overview, question, columns, ...view },
        undoStack: before === null || before.input === input ? undoStack : [...undoStack, before.input],
        draft: null,
        isAdding: false,
        hasReplaced: false,
        isBusy: false,
        columns: COLUMNS,
        ...onSuccess,
      });
      if (this.state.filter !== filter) await this.showColumns({});
    } catch (error) {
      if (requestNumber === this.#requestCount) this.#fail(error, onFailure);
    }
  }

  #fail(error: unknown, change: Partial<ClusterState> = {}): void {
    this.#pending = null;
    this.#isLoadingColumns = false;
    this.set({ ...change, isBusy: false });
    this.refuse(error instanceof InvalidInputError ? error.message : words.failed(String(error)));
  }
}

async function textOf(files: readonly Blob[]): Promise<string> {
  const bytes = files.reduce((sum, file) => sum + file.size, 0);
  if (bytes > MAX_MEBIBYTES * 2 ** 20) throw new InvalidInputError(words.tooLarge(MAX_MEBIBYTES));
  const texts = await Promise.all(files.map(async (file) => fileText(new Uint8Array(await file.arrayBuffer()))));
  return texts.join('\n');
}

/** The question if the cluster has what it is about, otherwise the one that the paste suggests. */
function applicableQuestion(question: Question | null, overview: Overview): Question {
  const { brokers, groups, controllers, suggested } = overview;
  if (question === null) return suggested;
  if (question.kind === 'reassignment') return overview.hasReassignment ? question : suggested;
  if (question.kind === 'controllers') return controllers.length > 0 ? question : suggested;
  if (question.kind === 'lag') return groups.some(({ name }) => name === question.group) ? question : suggested;
  if (question.kind !== 'what-if') return question;
  return brokers.some(({ broker }) => [broker.id, broker.rack].includes(question.target)) ? question : suggested;
}
