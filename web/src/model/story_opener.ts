// Opens a story by name or text, at a given moment, and recovers when that fails.

import type { Engine } from '../engine/engine';
import type { Mark } from '../engine/view';
import { pageWords } from '../text/page';
import type { StoryHead } from './branch';
import { firstPlace } from './first_place';
import { FREE_PLAY, isFreePlay } from './free_play';
import type { Run } from './run';
import type { OpenResult } from './slices';
import type { State } from './state';
import { StorePart } from './store_part';

export type StoryRequest =
  | { name: string }
  | { text: string; title?: string; level?: string; isFreePlay?: true }
  | null;

/** The engine's lists that do not depend on the story. */
export function listsOf(engine: Engine): Pick<State, 'stories' | 'commands' | 'trafficKinds' | 'rules'> {
  return {
    stories: engine.stories(),
    commands: engine.commands(),
    trafficKinds: engine.purposes(),
    rules: { statement: engine.eventRules(), switches: engine.rules() },
  };
}

export class StoryOpener extends StorePart {
  /** The full page opens a story where playback pauses for its first caption. An embed opens at `begin`, which host pages rely on. */
  isPage = false;

  /** Opens a story by name or text; with null, the first one of the list. */
  open(request: StoryRequest, at: string | null = null): void {
    const { host } = this.presenter;
    const begin = (text: string, head: StoryHead) =>
      this.slices.open(host, [text], (opened) => this.#show(opened, head, at));
    if (request === null || 'name' in request) {
      const name = request?.name ?? null;
      if (host.storyLibrary?.needsDownload(name)) {
        this.presenter.set({ isWaitingForDownload: true, loadingPart: 'story' });
        host.storyLibrary.requestStory(name);
        return;
      }
      this.presenter.set(listsOf(host.engine));
      const { stories } = this.presenter.state;
      const listing = name === null ? stories[0] : stories.find((story) => story.name === name);
      if (listing !== undefined) begin(host.engine.storyText(listing.name), listing);
      else this.broken({ kind: 'story-unknown', name: name ?? '', names: stories.map((story) => story.name) });
      return;
    }
    const { text, title = '', level } = request;
    this.presenter.set(listsOf(host.engine));
    if (text === FREE_PLAY || request.isFreePlay) {
      begin(text, { name: null, title: pageWords.freePlay, summary: '' });
      this.player.play('forwards');
      this.presenter.set({ hasInteracted: false });
    } else begin(text, { name: null, title, summary: '', ...(level !== undefined && { level }) });
  }

  #show(opened: OpenResult, story: StoryHead, at: string | null): void {
    this.player.halt();
    const { stories, commands, trafficKinds: purposes, rules, idleMessages, diskLayer, ledger } = this.presenter.state;
    const kept = {
      stories,
      commands,
      purposes,
      rules,
      idleMessages,
      diskLayer,
      ledger: ledger && { ...ledger, row: null },
    };
    if ('error' in opened) {
      this.branches.leave();
      this.resetState({ ...kept, ...this.branches.listed(), story });
      this.broken({ kind: 'story-broken', message: opened.error.message });
      return;
    }
    const { run } = opened;
    this.resetState({ ...kept, ...this.branches.begin(run, story), story });
    this.presenter.replan();
    const requested = at === null ? null : markOf(run, at);
    this.presenter.set({ isOpenedAtSetup: requested === null && story.name === null && !isFreePlay(run.timeline) });
    this.#showAt(run, requested ?? firstPlace(run, this.isPage), at);
    this.prefillDraft();
  }

  /** Goes to a time (`3.2s`) or a caption's id; stays where it is when there is no such place. */
  goTo(at: string): void {
    const { run } = this.presenter;
    const mark = run && markOf(run, at);
    if (run === null || mark === null) return;
    this.player.go(mark);
    this.#showAt(run, mark, at);
  }

  /** A reel may have only a position near the requested place. The engine then goes to the exact one. */
  #showAt(run: Run, mark: Mark, at: string | null): void {
    this.presenter.showAt(mark);
    this.presenter.deferred = null;
    if (at === null || run.within(mark.position, mark.time) >= mark.time) return;
    this.presenter.deferred = { position: mark.position, work: (run) => this.presenter.showAt(markOf(run, at) ?? mark) };
    this.presenter.host.reel?.requestEngine();
  }

  /** Cancels the run that is being computed. What is on screen stays. */
  stop(): void {
    this.slices.stop();
    if (this.presenter.run === null) this.broken({ kind: 'opening-stopped' });
  }

  /** Carries out what the error message on screen offers. */
  recover(): void {
    const { problem: trouble, story } = this.presenter.state;
    if (trouble?.kind === 'opening-stopped') {
      this.presenter.set({ problem: null });
      this.slices.retry();
    } else if (trouble?.kind === 'engine-stopped-for-good' && story?.name != null) this.open({ name: story.name });
    else this.open(null);
  }
}

/** The place that `at` names: a time since the story's begin (`3.2s`, `450ms`) or the id of a caption. Null if neither. */
function markOf(run: Run, at: string): Mark | null {
  const { begin, end, captions } = run.timeline;
  const caption = captions.find(({ id }) => id === at);
  if (caption !== undefined) return caption;
  const [, number, unit = ''] = at.match(/^(\d+(?:\.\d+)?)(µs|us|ms|s)$/) ?? [];
  if (number === undefined) return null;
  const time = Math.min(end.time, begin.time + Number(number) * ({ ms: 1_000, s: 1_000_000 }[unit] ?? 1));
  return { position: run.positionAtTime(time), time };
}
