// What a plain figure has below its stage: one slider with a mark for each caption, a clock, and the caption. Nothing
// moves by itself. An arrow key glides to the next mark, and `play` to the end. A slider that is let go where no
// caption is true glides to the nearest mark.

import { html, nothing, render } from 'lit/html.js';
import { captionStop } from '../../src/engine/timeline';
import { adoptStyle } from '../../src/render/nodes';
import type { Frame } from '../../src/scene/frame';
import { clamp } from '../../src/scene/geometry';
import { stageLabels } from '../../src/text/labels/stage';
import { captionAsText } from '../shared/caption_text';
import type { FigureStage } from '../shared/figure_stage';
import { slider, sliderStyle } from '../shared/slider';
import { adjacentValue, frameAt, type Track, trueCaption, valueAt } from './track';

/** The time in ms from one mark to the next. */
const PACE_MS = { key: 900, play: 3500 };

export class FigureSlider {
  readonly #reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  readonly #visibility = new IntersectionObserver((entries) => entries.at(-1)?.isIntersecting || this.pause());
  #glide: { target: number; request: number } | null = null;
  #isUntouched = true;
  #value = 0;

  constructor(
    private readonly container: HTMLElement,
    private readonly track: Track,
    private readonly stage: Pick<FigureStage, 'reserve' | 'show'>,
    at: string,
  ) {
    adoptStyle(container, sliderStyle);
    stage.reserve(track.stops);
    this.#show(valueAt(track, at) ?? 0);
  }

  get playing(): 'forwards' | 'backwards' | undefined {
    if (this.#glide === null) return undefined;
    return this.#glide.target > this.#value ? 'forwards' : 'backwards';
  }

  seek(place: number | string): void {
    this.#goTo(valueAt(this.track, place) ?? this.#value);
  }

  step(by: 1 | -1): void {
    this.#goTo(adjacentValue(this.track, this.#value, by));
  }

  play(direction: 'forwards' | 'backwards'): void {
    this.#glideTo(direction === 'forwards' ? this.#lastStop : 0, PACE_MS.play);
  }

  pause(): void {
    cancelAnimationFrame(this.#glide?.request ?? 0);
    this.#glide = null;
    this.#visibility.disconnect();
  }

  destroy(): void {
    this.pause();
  }

  get #lastStop(): number {
    return this.track.stops.length - 1;
  }

  #goTo(value: number): void {
    this.pause();
    this.#show(value);
  }

  /** With reduced motion the picture goes from stop to stop. A figure that leaves the screen pauses. */
  #glideTo(target: number, msPerStop: number): void {
    this.pause();
    const start = this.#value;
    const startedAt = performance.now();
    const direction = Math.sign(target - start);
    const advance = () => {
      const moved = start + (direction * (performance.now() - startedAt)) / msPerStop;
      const value = direction > 0 ? Math.min(target, moved) : Math.max(target, moved);
      if (value === target) return this.#goTo(target);
      this.#glide = { target, request: requestAnimationFrame(advance) };
      this.#show(this.#reducedMotion.matches ? Math.round(value) : value);
    };
    this.#visibility.observe(this.container.parentElement ?? this.container);
    advance();
  }

  readonly #onInput = (value: number): void => {
    this.#isUntouched = false;
    this.#goTo(value);
  };

  readonly #onKey = (direction: 1 | -1): void => {
    this.#isUntouched = false;
    const from = this.#glide?.target ?? this.#value;
    this.#moveToMark(clamp(direction > 0 ? Math.floor(from) + 1 : Math.ceil(from) - 1, 0, this.#lastStop));
  };

  #moveToMark(target: number): void {
    if (this.#reducedMotion.matches) this.#goTo(target);
    else this.#glideTo(target, PACE_MS.key / Math.max(1, Math.abs(target - this.#value)));
  }

  #show(value: number): void {
    this.#value = value;
    const frame = frameAt(this.track, value);
    render(this.#template(frame), this.container);
    this.container.style.setProperty('--share', `${value / this.#lastStop}`);
    this.stage.show(frame);
  }

  #template(frame: Frame) {
    const { words, time } = frame;
    const caption = trueCaption(this.track, frame);
    const labels = stageLabels(words);
    const { stops, timeline } = this.track;
    const clock = words.duration(Math.round(time - timeline.begin.time));
    const upcoming = caption
      ? undefined
      : timeline.captions.find((it) => captionStop(it).position > frame.board.position);
    const onRelease = () => upcoming && this.#moveToMark(Math.round(this.#value));
    const showsHint = this.#isUntouched && this.#value === 0;
    const marks = stops.map((_, index) => html`<i class=${index <= this.#value ? 'passed' : ''}></i>`);
    const input = slider({
      label: labels.figureTime,
      value: this.#value,
      max: this.#lastStop,
      step: 'any',
      valueText: caption ? captionAsText(words, caption) : clock,
      onInput: this.#onInput,
      onKey: this.#onKey,
    });
    const timeBar = html`<div class="figure-slider" part="time-bar">
      <span class="figure-clock" ?data-hint=${showsHint}
        aria-hidden="true">${showsHint ? labels.figureHint : clock}</span>
      <div class="figure-rail" @change=${onRelease}>
        <span class="figure-marks" aria-hidden="true">${marks}</span>
        ${input}
      </div>
    </div>`;
    // All captions share one cell, which is therefore as high as the longest.
    const captions = timeline.captions.map((each) => {
      const { headline, text } = words.caption(each);
      return html`<p ?data-current=${each === caption}><b>${headline}</b> ${text}</p>`;
    });
    const between = upcoming ? html`<p data-between>${labels.figureBetween(words.caption(upcoming))}</p>` : nothing;
    return html`${stops.length > 1 ? timeBar : nothing}
      <div class="figure-caption" part="caption">${captions}${between}</div>`;
  }
}
