// Keeps the stage's DOM in step with each frame: a board with the time and the user's options. The scene, which is the
// frame laid out, is rebuilt when the size or anything but the time changes; otherwise only messages and countdown
// rings are redrawn.

import { render } from 'lit/html.js';
import { needsExtension } from '../../model/subjects/picture';
import { type Frame, isSamePicture, viewportOf } from '../../scene/frame';
import { heightsFor, type StageContents, type StageSize, smallFontSize, stageLayout } from '../../scene/stage/layout';
import { contentsOf, type StageScene, stageScene } from '../../scene/stage/scene';
import { partitionsOnStage } from '../../scene/stage/selection';
import { needsResources } from '../../scene/stage/subjects';
import { rememberLanguage } from '../../text/language';
import { handleInput, type PictureIntents } from '../input';
import { adoptStyle, createElement } from '../nodes';
import { clients } from './clients';
import { linkControls, topicControls } from './controls';
import { keepClear } from './keep_clear';
import type { StageBuilder } from './parts';
import { elapsed, rows } from './rows';
import { arrows, motion } from './traffic';

/**
 * The number of records requested per log is a multiple of this, so that a small resize needs no new board. This many
 * are also enough for an exported picture, which is wider than a phone's stage.
 */
const RECORDS_STEP = 8;

/**
 * Separately bundled parts, loaded when a frame first needs them. Each extends the stage that the earlier ones make.
 */
const LAYERS = [
  {
    name: 'extension',
    isNeeded: (frame: Frame) => needsExtension(frame.board),
    load: () => import('./extended/extension'),
  },
  { name: 'resources', isNeeded: needsResources, load: () => import('./resource_layer') },
  { name: 'internals', isNeeded: ({ internals }: Frame) => internals, load: () => import('./internals') },
] as const;

type LayerScript = { style: string; extend(inner: StageBuilder, frame: Frame): StageBuilder };

export class StageView {
  readonly #restoreLanguage = rememberLanguage();
  readonly #stillParts = createElement('div', '');
  readonly #movingParts = createElement('div', 'st-motion');
  /** An element whose width is the user's font size, so that a change of it can be observed. */
  readonly #fontSizeProbe = createElement('span', 'st-ruler');
  readonly #root = createElement('div', 'st-stage', this.#fontSizeProbe, this.#stillParts, this.#movingParts);
  /** Calls `draw`, and keeps the focus and the tooltip correct. */
  readonly #redraw: (draw: () => void) => void;
  readonly #intents: PictureIntents;
  // Drawing may change the stage's height, which an observer must not do in its own callback.
  readonly #resizeObserver = new ResizeObserver(() => requestAnimationFrame(() => this.#resize()));
  #availableSize: StageSize | null = null;
  #frame: Frame | null = null;
  #scene: StageScene | null = null;
  /** The last requested viewport (the part of the board that the engine sends), as JSON. */
  #viewportJson = '';
  #recordsPerLog = 1;
  /** The scripts of `LAYERS` by name; null while one is loading. */
  readonly #layers = new Map<string, LayerScript | null>();

  constructor(host: HTMLElement, intents: PictureIntents) {
    this.#intents = intents;
    host.append(this.#root);
    this.#redraw = handleInput(this.#root, intents);
    for (const element of [this.#root, this.#fontSizeProbe]) this.#resizeObserver.observe(element);
  }

  update(frame: Frame): void {
    this.#restoreLanguage();
    const before = this.#frame;
    this.#frame = frame;
    if (this.#scene === null || before === null || !isSamePicture(before, frame)) {
      const builder = this.#builder(frame);
      const scene = builder.scene(this.#layoutFor(builder.contents));
      this.#scene = null;
      this.#requestViewport(frame, scene);
      // Requesting another viewport may call `update` again at once. If so, a newer frame is drawn already.
      if (this.#frame !== frame) return;
      this.#draw(frame, scene, builder);
    } else render(motion(this.#scene, frame), this.#movingParts);
    this.#root.toggleAttribute('data-animates', frame.animates);
    this.#root.toggleAttribute('data-skips-wait', frame.skipsWait);
    if (this.#scene !== null) keepClear(this.#root, this.#scene, frame);
  }

  /** The partitions whose logs are drawn. */
  get partitions(): string[] {
    return this.#scene?.headings.map(({ partition }) => partition.name) ?? [];
  }

  destroy(): void {
    this.#resizeObserver.disconnect();
    this.#root.remove();
    this.#frame = null;
  }

  /** The plain stage, extended by those layers that the frame needs and that have loaded. */
  #builder(frame: Frame): StageBuilder {
    let builder: StageBuilder = { contents: contentsOf(frame), scene: (layout) => stageScene(frame, layout) };
    for (const layer of LAYERS.filter(({ isNeeded }) => isNeeded(frame))) {
      if (!this.#layers.has(layer.name)) void this.#load(layer);
      builder = this.#layers.get(layer.name)?.extend(builder, frame) ?? builder;
    }
    return builder;
  }

  async #load(layer: (typeof LAYERS)[number]): Promise<void> {
    this.#layers.set(layer.name, null);
    const script = await this.#intents.download<LayerScript>(layer.name, layer.load(), () => void this.#load(layer));
    if (script === null || this.#frame === null || !this.#root.isConnected) return;
    this.#layers.set(layer.name, script);
    adoptStyle(this.#root, script.style);
    this.#scene = null;
    this.update(this.#frame);
  }

  /** The size in the stage's own px, which a transform or zoom of the embedding page does not change. */
  #measure(): StageSize {
    const { clientWidth: width, clientHeight: height } = this.#root;
    return { width, height, fontSize: this.#fontSizeProbe.clientWidth };
  }

  /**
   * Sets the minimum and preferred heights as CSS variables on the parent element, and lays the stage out in the size
   * it then has.
   */
  #layoutFor(contents: StageContents) {
    const { minimum, preferred } = heightsFor(this.#availableSize ?? this.#measure(), contents);
    this.#root.parentElement?.style.setProperty('--stage-min-height', `${minimum}`);
    this.#root.parentElement?.style.setProperty('--stage-preferred-height', `${preferred}`);
    this.#availableSize ??= this.#measure();
    return stageLayout(this.#availableSize, contents);
  }

  #resize(): void {
    this.#restoreLanguage();
    const available = this.#measure();
    const isSameSize = JSON.stringify(available) === JSON.stringify(this.#availableSize);
    if (this.#frame === null || available.width === 0 || isSameSize) return;
    this.#availableSize = available;
    this.#scene = null;
    this.update({ ...this.#frame, animates: false });
    // Forces a layout, so that the new positions apply before the next frame turns transitions on again.
    this.#measure();
  }

  #requestViewport(frame: Frame, { panels, headings }: StageScene): void {
    const cellCounts = panels.map(({ rect, grid }) => Math.floor((rect.width - grid.fetchLabelWidth) / grid.cellWidth));
    // The count never shrinks: cell widths vary with the offsets, and each change would cost a second board.
    this.#recordsPerLog = Math.ceil(Math.max(this.#recordsPerLog, ...cellCounts) / RECORDS_STEP) * RECORDS_STEP;
    const partitions = [...partitionsOnStage(frame), ...headings.map(({ partition }) => partition.name)];
    const viewport = viewportOf(frame, partitions, this.#recordsPerLog);
    if (JSON.stringify(viewport) === this.#viewportJson) return;
    this.#viewportJson = JSON.stringify(viewport);
    this.#intents.setViewport(viewport);
  }

  #draw(frame: Frame, scene: StageScene, { drawLayers }: StageBuilder): void {
    const { layout } = scene;
    const context = { frame, send: this.#intents.send };
    this.#scene = scene;
    this.#root.style.setProperty('--em', `${layout.em}`);
    this.#root.style.setProperty('--small-em', `${smallFontSize(layout.em)}`);
    Object.assign(this.#root.dataset, { shape: layout.shape, lit: scene.highlightedSubjects.join(' ') });
    this.#root.toggleAttribute('data-compact', layout.isCompact);
    const stillParts = [
      elapsed(scene),
      clients(scene, context),
      topicControls(scene, context),
      rows(scene, context),
      drawLayers?.(scene, context),
      arrows(scene),
      linkControls(scene, context),
    ];
    this.#redraw(() => {
      render(stillParts, this.#stillParts);
      render(motion(scene, frame), this.#movingParts);
    });
  }
}
