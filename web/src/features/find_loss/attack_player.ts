// Plays an attack on a stage, and beside it the same attack against the changed settings. The two runs take different
// times, so they keep in step by the attack's acts: at the value n, both have finished their nth step.

import { html, nothing, render, type TemplateResult } from 'lit/html.js';
import type { AttackRun, AttackStep, Fix } from '../../engine/plan';
import type { LayerName } from '../../engine/view';
import { FrameScheduler } from '../../model/playback/playback';
import { Run } from '../../model/run/run';
import type { Store } from '../../model/store/store';
import { button, iconButton } from '../../panel/controls';
import { FigureStage } from '../../render/stage/figure_stage';
import { findLossLabels } from '../../text/labels/find_loss';
import { timeLabels } from '../../text/labels/time';
import { frameAt, type Track, trackOf } from '../figures/track';
import { breakingAtDots } from './answer';
import { FAULT_KINDS } from './question';

const LAYERS: LayerName[] = ['roles', 'followers', 'high-watermark', 'isr', 'producer'];
/** In ms: how long a step takes, and how long its result stays before the next. */
const PACE = { move: 1300, hold: 1300 };
/** Playback does not jump after a hidden tab or a long task. */
const MAX_FRAME_MS = 100;

export class AttackPlayer {
  readonly #runs: readonly AttackRun[];
  readonly #frames = new FrameScheduler((now) => this.#advance(now));
  #stages: { track: Track; stage: FigureStage }[] = [];
  #phase: 'no-engine' | 'loading' | 'shown' | 'destroyed' = 'no-engine';
  #value: number;
  /** The time into the whole playback and that of its last frame, in ms. Null while paused. */
  #playing: { elapsed: number; lastFrame: number | null } | null = null;

  constructor(
    readonly container: HTMLElement,
    private readonly store: Store,
    private readonly attack: AttackRun,
    private readonly fix: Fix | null,
  ) {
    this.#runs = fix ? [attack, fix.run] : [attack];
    this.#value = attack.steps.length;
    this.#draw();
  }

  /** Draws the stages as soon as the engine is there. The steps are told in words until then. */
  async loadStages(): Promise<void> {
    const { store } = this;
    if (this.#phase !== 'no-engine' || !store.hasEngine) return;
    this.#phase = 'loading';
    const tracks = store.read(({ engine }) => this.#runs.map((run) => this.#trackOf(new Run(engine, run.story), run)));
    if (tracks === null) return;
    const retry = () => {
      if (this.#phase === 'loading') this.#phase = 'no-engine';
      void this.loadStages();
    };
    const loading = FigureStage.loadExtensions(tracks.flatMap(({ stops }) => stops));
    const scripts = await store.download('extension', loading, retry);
    if (scripts === null || this.#phase !== 'loading') return;
    this.#phase = 'shown';
    this.#stages = [...this.container.querySelectorAll<HTMLElement>('.attack-stage')].map((element, index) => {
      const stage = new FigureStage(element, scripts);
      stage.reserve(tracks.flatMap(({ stops }) => stops));
      return { track: tracks[index] as Track, stage };
    });
    if (store.state.reducedMotion) this.#draw();
    else this.#play();
  }

  pause(): void {
    this.#goTo(Math.ceil(this.#value));
  }

  destroy(): void {
    this.#phase = 'destroyed';
    this.#frames.cancel();
    for (const { stage } of this.#stages) stage.destroy();
  }

  #trackOf(run: Run, { steps }: AttackRun): Track {
    const stops = [run.timeline.begin.position, ...steps.map(({ position }) => position)];
    try {
      return trackOf(this.store.words, run, { stops, layers: LAYERS });
    } finally {
      run.free();
    }
  }

  #goTo(value: number): void {
    this.#frames.cancel();
    this.#playing = null;
    this.#value = value;
    this.#draw();
  }

  #play(): void {
    if (this.#value >= this.attack.steps.length) this.#value = 0;
    this.#playing = { elapsed: this.#value * (PACE.move + PACE.hold), lastFrame: null };
    this.#frames.request();
    this.#draw();
  }

  #advance(now: number): void {
    const playing = this.#playing;
    if (playing === null) return;
    playing.elapsed += Math.min(MAX_FRAME_MS, now - (playing.lastFrame ?? now));
    playing.lastFrame = now;
    const period = PACE.move + PACE.hold;
    const moved = Math.min(1, (playing.elapsed % period) / PACE.move);
    const value = Math.floor(playing.elapsed / period) + (this.store.state.reducedMotion ? 1 : moved);
    if (value >= this.attack.steps.length) {
      this.#goTo(this.attack.steps.length);
      return;
    }
    this.#frames.request();
    if (value === this.#value) return;
    this.#value = value;
    this.#draw();
  }

  #draw(): void {
    render(this.#template(), this.container);
    for (const { track, stage } of this.#stages) stage.show(frameAt(track, this.#value));
  }

  #template(): TemplateResult {
    const { words } = this.store;
    const labels = findLossLabels(words);
    const current = Math.ceil(this.#value);
    const nameOf = ({ act, broker }: AttackStep) => labels.acts({ broker: broker ?? 0 })[act];
    const stepButton = (step: AttackStep, index: number) => html`<li>
      <button type="button" aria-current=${index + 1 === current ? 'step' : nothing}
        ?data-failure=${FAULT_KINDS.some((kind) => kind === step.act)} @click=${() => this.#goTo(index + 1)}
        ><i>${index + 1}</i> <span>${nameOf(step)}</span></button></li>`;
    const step = this.attack.steps[current - 1];
    const playButton = this.#playing
      ? iconButton('pause', timeLabels(words).pause, () => this.pause(), 'attack-play')
      : iconButton('play', labels.play, () => this.#play(), 'attack-play');
    return html`<div class="attack-steps">
        ${playButton}<ol aria-label=${labels.steps}>${this.attack.steps.map(stepButton)}</ol>
        <p aria-hidden="true">${step && nameOf(step)}</p>
      </div>
      <div class="attack-runs">${this.#runs.map((run) => this.#runView(run))}</div>`;
  }

  #runView(run: AttackRun): TemplateResult {
    const { store, fix } = this;
    const labels = findLossLabels(store.words);
    const isKept = run === fix?.run;
    const changes = fix?.changes.map(({ name, value }) => `${name}=${value}`) ?? [];
    const { record = 'unsent', holders = [] } = run.steps[Math.floor(this.#value) - 1] ?? {};
    const ahead = run.steps[Math.ceil(this.#value) - 1];
    // Within a step that changes the record's state, neither the old nor the new words are known to be true.
    const isChanging = ahead !== undefined && (ahead.record !== record || `${ahead.holders}` !== `${holders}`);
    const count = holders.length;
    const whereabouts = record === 'lost' && count > 0 ? labels.doomed : labels.holders({ count, brokers: holders });
    const title = isKept ? labels.keptTitle : labels.storyTitle;
    return html`<section class="attack-run" data-ending=${isKept ? 'kept' : 'lost'}>
      <h4><span>${isKept ? breakingAtDots(labels.withChange({ changes })) : labels.asGiven}</span>
        <b>${isKept ? labels.endsKept : labels.endsLost}</b></h4>
      <div class="attack-stage"></div>
      <div class="attack-foot">
        <p aria-live=${this.#playing ? 'off' : 'polite'} ?data-changing=${isChanging}>
          <b data-record=${record}>${labels.record[record]}</b>
          ${record === 'unsent' ? nothing : whereabouts}</p>
        ${button(labels.open, () => store.send({ kind: 'own-story', text: run.story, title }), 'plain')}
      </div>
    </section>`;
  }
}
