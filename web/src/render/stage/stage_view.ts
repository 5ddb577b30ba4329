// Keeps the stage's DOM in step with the frames that it is given. The scene is rebuilt when the board or the size changes;
// otherwise only messages and rings are redrawn.

import { html, render } from 'lit/html.js';
import { emptyViewport, type Viewport } from '../../engine/viewport';
import type { Send } from '../../model/intent';
import { needsExtension } from '../../model/picture';
import { type Frame, isSamePicture, viewportOf } from '../../scene/frame';
import { heightsFor, type StageSize, smallText } from '../../scene/stage/layout';
import { contentsOf, type StageScene, stageScene } from '../../scene/stage/scene';
import { partitionsOnStage } from '../../scene/stage/selection';
import { FocusTargets } from '../focus_targets';
import { Input, type PictureIntents } from '../input';
import { adoptStyle, createElement, setAttribute, setCustomProperty } from '../nodes';
import { TOOLTIP_FIELDS } from '../tooltip';
import { clients } from './clients';
import { linkControls, topicControls } from './controls';
import { keepClear } from './keep_clear';
import type { StageVariant } from './parts';
import { rows } from './rows';
import { arrows, motion } from './traffic';

/**
 * The number of records requested per log is a multiple of this, so that a small resize needs no new board. One step is also
 * enough for an exported picture, which is wider than a phone's stage.
 */
const RECORDS_STEP = 8;

const plain: StageVariant = { contents: contentsOf, scene: stageScene };

export class StageView {
  readonly #fixed = createElement('div', '');
  readonly #moving = createElement('div', 'st-motion');
  /** An element whose width is the reader's font size, so that a change of it can be observed. */
  readonly #ruler = createElement('span', 'st-ruler');
  readonly #root = createElement('div', 'st-stage', this.#ruler, this.#fixed, this.#moving);
  readonly #targets = new FocusTargets();
  readonly #input: Input;
  readonly #intents: PictureIntents;
  readonly #send: Send;
  // Drawing may change the stage's height, which an observer must not do in its own callback.
  readonly #resized = new ResizeObserver(() => requestAnimationFrame(() => this.#resize()));
  #available: StageSize | null = null;
  #frame: Frame | null = null;
  #scene: StageScene | null = null;
  /** The last requested viewport, as JSON. */
  #viewport = '';
  #records = 1;
  #extended: StageVariant | null = null;
  #withInternalsLayer: ((variant: StageVariant) => StageVariant) | null = null;

  constructor(host: HTMLElement, intents: PictureIntents, send: Send) {
    this.#intents = intents;
    this.#send = send;
    host.append(this.#root);
    this.#input = new Input(this.#root, this.#targets, intents, () => this.#frame?.board);
    for (const element of [this.#root, this.#ruler]) this.#resized.observe(element);
  }

  update(frame: Frame): void {
    const before = this.#frame;
    this.#frame = frame;
    if (this.#scene === null || before === null || !isSamePicture(before, frame)) {
      const scene = this.#variant(frame).scene(frame, this.#sizeFor(frame));
      this.#scene = null;
      this.#requestViewport(frame, scene);
      // Changing the viewport has already delivered and drawn a newer frame.
      if (this.#frame !== frame) return;
      this.#draw(frame, scene);
    } else render(motion(this.#scene, this.#context(frame)), this.#moving);
    this.#root.toggleAttribute('data-glides', frame.animates);
    this.#root.toggleAttribute('data-rushes', frame.skipsWait);
    if (this.#scene !== null) keepClear(this.#root, this.#scene, frame, this.#targets);
  }

  /** The partitions whose logs are drawn. */
  get partitions(): string[] {
    return this.#scene?.headings.map(({ partition }) => partition.name) ?? [];
  }

  destroy(): void {
    this.#resized.disconnect();
    this.#root.remove();
    this.#frame = null;
  }

  /**
   * Chooses the variant for a frame. The quorum, groups, transactions and the Internals layer load on demand; until they arrive,
   * the plain stage is drawn.
   */
  #variant({ board, internals }: Frame): StageVariant {
    const isExtended = needsExtension(board);
    if (isExtended && this.#extended === null) void this.#extend();
    if (internals && this.#withInternalsLayer === null) void this.#fetchLayer();
    const variant = (isExtended && this.#extended) || plain;
    return (internals && this.#withInternalsLayer?.(variant)) || variant;
  }

  async #extend(): Promise<void> {
    this.#extended = plain;
    const loaded = await this.#intents.download('extension', import('./extended/extension'), () => void this.#extend());
    if (loaded === null) return;
    this.#extended = loaded.variant;
    this.#redrawWith(loaded.style);
  }

  async #fetchLayer(): Promise<void> {
    this.#withInternalsLayer = (variant) => variant;
    const loaded = await this.#intents.download('internals', import('./internals'), () => void this.#fetchLayer());
    if (loaded === null) return;
    this.#withInternalsLayer = loaded.withInternalsLayer;
    this.#redrawWith(loaded.style);
  }

  #redrawWith(style: string): void {
    if (this.#frame === null || !this.#root.isConnected) return;
    adoptStyle(this.#root, style);
    this.#scene = null;
    this.update(this.#frame);
  }

  #context(frame: Frame) {
    return { frame, targets: this.#targets, send: this.#send };
  }

  /** In the stage's own px, which a transform or zoom of the host page does not change. */
  #measure(): StageSize {
    return { width: this.#root.clientWidth, height: this.#root.clientHeight, text: this.#ruler.clientWidth };
  }

  #sizeFor(frame: Frame): StageSize {
    const { least, preferred } = heightsFor(this.#available ?? this.#measure(), this.#variant(frame).contents(frame));
    const host = this.#root.parentElement as HTMLElement;
    setCustomProperty(host, '--least', least);
    setCustomProperty(host, '--liked', preferred);
    this.#available ??= this.#measure();
    return this.#available;
  }

  #resize(): void {
    const available = this.#measure();
    if (this.#frame === null || available.width === 0 || JSON.stringify(available) === JSON.stringify(this.#available))
      return;
    this.#available = available;
    this.#scene = null;
    this.update({ ...this.#frame, animates: false });
    // Forces a layout, so that the new positions apply before the next frame turns transitions on again.
    this.#measure();
  }

  #requestViewport(frame: Frame, { rows, headings }: StageScene): void {
    const cells = rows.flatMap(({ replicas }) =>
      replicas.map((one) =>
        one === null ? 0 : Math.floor((one.panel.width - one.grid.labelWidth) / one.grid.cellWidth),
      ),
    );
    // The count never shrinks: cell widths vary with the offsets, and each change would cost a second board.
    this.#records = Math.ceil(Math.max(this.#records, ...cells) / RECORDS_STEP) * RECORDS_STEP;
    const viewport: Viewport = {
      ...emptyViewport,
      ...viewportOf(frame, [...partitionsOnStage(frame), ...headings.map(({ partition }) => partition.name)]),
      records: this.#records,
      idle: true,
      fields: TOOLTIP_FIELDS,
    };
    if (JSON.stringify(viewport) === this.#viewport) return;
    this.#viewport = JSON.stringify(viewport);
    this.#intents.setViewport(viewport);
  }

  #draw(frame: Frame, scene: StageScene): void {
    const { layout } = scene;
    const context = this.#context(frame);
    this.#scene = scene;
    setCustomProperty(this.#root, '--em', layout.em);
    setCustomProperty(this.#root, '--small-em', smallText(layout.em));
    setAttribute(this.#root, 'data-shape', layout.shape);
    setAttribute(this.#root, 'data-lit', scene.highlighted.join(' '));
    this.#root.toggleAttribute('data-flat', layout.flat);
    this.#input.redraw(frame, () => {
      render(
        html`${clients(scene, context)}${topicControls(scene, context)}${rows(scene, context)}${this.#variant(frame).extras?.(scene, context)}${arrows(scene, context)}${linkControls(scene, context)}`,
        this.#fixed,
      );
      render(motion(scene, context), this.#moving);
    });
  }
}
