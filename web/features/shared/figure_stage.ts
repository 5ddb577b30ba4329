// The stage of a figure. It draws the frames that it is given, and takes no input. Its height fits all frames of the
// figure, so that the text below does not move while the reader drags.

import { adoptStyle, createElement } from '../../src/render/nodes';
import { measureIn, watchSize } from '../../src/render/stage/measure';
import { looksStyle, painterOf } from '../../src/render/stage/painter';
import { STAGE_SCRIPTS } from '../../src/render/stage/scripts';
import { atWidth, type Frame, isSamePicture } from '../../src/scene/frame';
import { type Composer, type StageScene, shapesInMotion } from '../../src/scene/parts/composer';
import { stagePlan } from '../../src/scene/parts/make_plan';
import type { Extension } from '../../src/scene/parts/plan';
import type { StageSize } from '../../src/scene/parts/sizes';
import { logsComposer } from '../../src/scene/stage/scene';
import { describeStage } from './description';
import { figureFontSize } from './figure_font';

/** The separately loaded parts of the stage that a figure needs. */
export interface FigureScripts {
  extensions: readonly Extension[];
  tapes?: Composer | undefined;
}

export class FigureStage {
  readonly #stillParts = createElement('div', 'st-shapes');
  readonly #movingParts = createElement('div', 'st-shapes st-motion');
  /** An element whose width follows the user's font size. */
  readonly #fontSizeProbe = createElement('span', 'st-ruler');
  readonly #root = createElement('div', 'st-stage', this.#fontSizeProbe, this.#stillParts, this.#movingParts);
  readonly #paintStill = painterOf(this.#stillParts);
  readonly #paintMoving = painterOf(this.#movingParts);
  readonly #stopWatching: () => void;
  readonly #container: HTMLElement;
  readonly #scripts: FigureScripts;
  #reserved: readonly Frame[] = [];
  #size: StageSize | null = null;
  #frame: Frame | null = null;
  #scene: StageScene | null = null;

  static async loadExtensions(frames: readonly Frame[]): Promise<FigureScripts> {
    const needed = STAGE_SCRIPTS.filter(({ isNeeded }) => frames.some(isNeeded));
    const scripts: { extensions: readonly Extension[]; composer?: Composer }[] = await Promise.all(
      needed.map(({ load }) => load()),
    );
    const [tapes] = scripts.flatMap(({ composer }) => composer ?? []);
    return { extensions: scripts.flatMap(({ extensions }) => extensions), tapes };
  }

  /** `container` must be in the document, and positioned. The stage sets its height. */
  constructor(container: HTMLElement, scripts: FigureScripts = { extensions: [] }) {
    this.#container = container;
    this.#scripts = scripts;
    container.role = 'img';
    this.#root.inert = true;
    container.append(this.#root);
    adoptStyle(this.#root, looksStyle());
    this.#stopWatching = watchSize([container, this.#fontSizeProbe], this.#resize);
  }

  /** Makes the stage as tall as the tallest of these frames needs. */
  reserve(frames: readonly Frame[]): void {
    this.#reserved = frames;
    this.#size = null;
    this.#scene = null;
  }

  show(frame: Frame): void {
    const before = this.#frame;
    this.#frame = frame;
    if (this.#scene === null || before === null || !isSamePicture(before, frame)) this.#drawScene(frame);
    this.#paintMoving(this.#scene ? shapesInMotion(this.#scene, frame) : []);
  }

  destroy(): void {
    this.#stopWatching();
    this.#root.remove();
    this.#frame = null;
  }

  #drawScene(frame: Frame): void {
    this.#size ??= this.#fitHeight(frame);
    // The figure is hidden. It is drawn when it gets a width.
    if (this.#size.width === 0) return;
    const { composer, plan } = this.#planOf(frame, this.#size.width);
    this.#scene = composer.scene(this.#size, plan);
    this.#root.style.setProperty('--em', `${this.#scene.layout.em}`);
    this.#container.ariaLabel = describeStage(this.#scene).join(' ');
    this.#paintStill(this.#scene.shapes);
  }

  #planOf(frame: Frame, width: number) {
    const { extensions, tapes } = this.#scripts;
    if (tapes && atWidth(frame, width).picture === 'tape')
      return { composer: tapes, plan: tapes.plan(frame, extensions) };
    return { composer: logsComposer, plan: stagePlan({ ...frame, picture: undefined }, extensions) };
  }

  #measure() {
    const width = this.#container.clientWidth;
    return { width, fontSize: figureFontSize(width, this.#fontSizeProbe.clientWidth) };
  }

  #fitHeight(frame: Frame): StageSize {
    const space = this.#measure();
    const heightOf = (each: Frame) => {
      const { composer, plan } = this.#planOf(each, space.width);
      return composer.heights(space, plan).preferred;
    };
    const height = space.width === 0 ? 0 : Math.max(...[frame, ...this.#reserved].map(heightOf));
    this.#container.style.height = `${height}px`;
    return { ...space, height, measure: measureIn(getComputedStyle(this.#root).fontFamily) };
  }

  readonly #resize = (hasNewFont: boolean): void => {
    if (hasNewFont) this.#size = null;
    const { width, fontSize } = this.#measure();
    if (this.#frame === null || (width === this.#size?.width && fontSize === this.#size.fontSize)) return;
    this.reserve(this.#reserved);
    this.show(this.#frame);
  };
}
