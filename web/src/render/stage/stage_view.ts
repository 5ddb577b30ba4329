// Draws the stage, which is the picture of the cluster, and keeps it in step with playback.
//
// `update` gets a frame: the engine's board at one moment, with the user's options. A composer (for logs, tapes or the
// overview) turns the frame into a plan and then a scene of shapes, which the painter writes to the DOM. If only the
// time has changed, the scene is kept, and only its moving parts are painted again.
//
// The view also tells the page's CSS how tall it wants to be, asks the engine for just the part of the board that it
// draws (the viewport), and loads the scripts that only some frames need.

import { render } from 'lit/html.js';
import { atWidth, type Frame, isSamePicture } from '../../scene/frame';
import { bottom } from '../../scene/geometry';
import { type Composer, fittingScene, type StageScene, shapesInMotion } from '../../scene/parts/composer';
import type { Extension, StagePlan } from '../../scene/parts/plan';
import type { StageSize } from '../../scene/parts/sizes';
import type { StageHeights } from '../../scene/parts/stage_frame';
import { logsComposer } from '../../scene/stage/scene';
import type { Words } from '../../text/words';
import { needsOwnColours, OWN_COLOURS } from '../../tokens/tokens';
import { handleInput, type PictureIntents } from '../input';
import { isInteractive } from '../interaction';
import { adoptStyle, createElement } from '../nodes';
import { HeldHeight, type OtherMoment } from './held_height';
import { measureIn, watchSize } from './measure';
import { looksStyle, painterOf } from './painter';
import { StagePopover } from './popover';
import { STAGE_SCRIPTS } from './scripts';
import { sendForm } from './send_form';
import { recordsPerLog, stageViewport } from './viewport';

/** A part of the stage that loads on demand. `list` is a template below the stage, and `style` its style sheet. */
type Script = {
  extensions: readonly Extension[];
  composer?: Composer;
  style?: string;
  list?(scene: StageScene): unknown;
};

/** Up to this multiple of its preferred height, an embed's stage keeps its rows and gives the rest to its cards. */
const MAX_SLACK = 1.3;

const hasSender = ({ cards }: StagePlan) => cards.some(({ sendsTo }) => sendsTo !== undefined);

export class StageView {
  readonly #stillParts = createElement('div', 'st-shapes');
  readonly #movingParts = createElement('div', 'st-shapes st-motion');
  readonly #form = createElement('div', '');
  readonly #lists = createElement('div', '');
  /** The same lists, for a place outside the stage (`placeLists`). */
  readonly #listsOutside = createElement('div', '');
  readonly #redrawOutside: (draw: () => void) => void;
  /** An element as wide as the user's font size and as tall as `--hw-space`, so that a change can be observed. */
  readonly #fontSizeProbe = createElement('span', 'st-ruler');
  readonly #root = createElement(
    'div',
    'st-stage',
    this.#fontSizeProbe,
    this.#form,
    this.#stillParts,
    this.#movingParts,
    this.#lists,
  );
  readonly #paintStill = painterOf(this.#stillParts);
  readonly #paintMoving = painterOf(this.#movingParts);
  readonly #popover: StagePopover;
  /** Calls `draw`, and keeps the focus and the tooltip correct. */
  readonly #redraw: (draw: () => void) => void;
  readonly #intents: PictureIntents;
  readonly #stopWatching = watchSize([this.#root, this.#fontSizeProbe], (hasNewFont) => this.#resize(hasNewFont));
  #availableSize: StageSize | null = null;
  /** The size was measured since the last frame. If it changes back before the next, the observer won't report that. */
  #isSizeUnobserved = false;
  /** Null on the full page. */
  #heldHeight: HeldHeight | null = null;
  /** Whether the last plan had a card with the send button. */
  #hadSender = false;
  #frame: Frame | null = null;
  #scene: StageScene | null = null;
  /** The last requested viewport (the part of the board that the engine sends), as JSON. */
  #viewportJson = '';
  /** How many of each log's newest records the viewport asks for. */
  #recordsPerLog = 1;
  /** Whether tooltips need records' values and messages' fields: the pointer or the focus has been on one. */
  #needsContents = false;
  /** The scripts by name; null while one is loading. */
  readonly #scripts = new Map<string, Script | null>();

  constructor(words: Words, host: HTMLElement, intents: PictureIntents) {
    this.#intents = intents;
    this.#popover = new StagePopover(words, intents.send);
    this.#root.append(this.#popover.element);
    host.append(this.#root);
    adoptStyle(this.#root, looksStyle());
    if (needsOwnColours(getComputedStyle(this.#root))) adoptStyle(this.#root, OWN_COLOURS);
    // These listeners come first, so that a tooltip is complete when it opens.
    for (const type of ['pointerover', 'focusin']) this.#root.addEventListener(type, this.#onPointedAt);
    this.#root.addEventListener('pointerleave', () => {
      this.#needsContents &&= this.#root.matches(':focus-within');
    });
    this.#redraw = handleInput(this.#root, intents, (popover, at) => this.#popover.show(popover, at));
    this.#redrawOutside = handleInput(this.#listsOutside, intents);
  }

  update(frame: Frame): void {
    const before = this.#frame;
    this.#frame = frame;
    // The first board has no logs, so a scene of it would be thrown away.
    if (this.#viewportJson === '') this.#requestViewport(frame, []);
    if (this.#frame !== frame) return;
    if (this.#scene === null || before === null || !isSamePicture(before, frame)) {
      const { scripts, composer, shown, plan } = this.#planOf(frame);
      const scene = this.#compose(plan, composer.shorterPlans?.(shown, plan) ?? [], composer);
      this.#scene = null;
      this.#requestViewport(shown, scene.grids);
      // Requesting another viewport may call `update` again at once. If so, a newer frame is drawn already.
      if (this.#frame !== frame) return;
      const isFolded = scene.grids.some(({ spans }) => spans.some(({ isFold }) => isFold));
      this.#root.toggleAttribute('data-folded', isFolded);
      this.#draw(scene, scripts);
      // Turning transitions on restyles every record. The picture that answers a press need not wait for that.
      if (frame.animates && before?.animates) this.#root.toggleAttribute('data-animates', true);
    } else this.#paintMoving(shapesInMotion(this.#scene, frame));
    if (!frame.animates) this.#root.removeAttribute('data-animates');
    this.#movingParts.toggleAttribute('data-moves', frame.animates);
  }

  /** From the next update on, keeps one height, which also has room for these moments of the run. */
  holdHeight(moments: readonly OtherMoment[]): void {
    this.#heldHeight = new HeldHeight(moments);
    this.#scene = null;
  }

  /** Moves the marks and the messages of the last frame to a later time. */
  moveTo(time: number): void {
    if (this.#scene && this.#frame) this.#paintMoving(shapesInMotion(this.#scene, { ...this.#frame, time }));
  }

  /** From the next update on, draws the lists of Internals into `container`, or with null below the stage. */
  placeLists(container: Element | null): void {
    if (this.#listsOutside.parentElement === container) return;
    if (container === null) this.#listsOutside.remove();
    else container.append(this.#listsOutside);
    this.#scene = null;
  }

  /** The partitions whose logs are drawn. */
  get partitions(): string[] {
    return this.#scene?.grids.map(({ partition }) => partition.name) ?? [];
  }

  destroy(): void {
    this.#stopWatching();
    this.#root.remove();
    this.#frame = null;
  }

  #planOf(frame: Frame) {
    const fitted = atWidth(frame, this.#size.width);
    const scripts = this.#scriptsFor(fitted);
    const composer = scripts.find((script) => script.composer)?.composer ?? logsComposer;
    // Until the script of the tapes has loaded, the lettered logs stay.
    const shown = fitted.picture === 'tape' && composer === logsComposer ? { ...fitted, picture: undefined } : fitted;
    const extensions = scripts.flatMap((script) => script.extensions);
    return { scripts, composer, shown, plan: composer.plan(shown, extensions) };
  }

  /** The height and the rows that an embed keeps. Undefined on the full page. */
  #heldFor({ frame, hasButtons }: StagePlan, heights: StageHeights) {
    const size = this.#size;
    const loadedScripts = [...this.#scripts.values()].filter(Boolean).length;
    const key = [size.width, size.fontSize, loadedScripts, hasButtons, frame.internals].join();
    return this.#heldHeight?.fit({ ...heights, picture: frame.picture }, key, (moment) => {
      const { composer, plan } = this.#planOf({ ...frame, ...moment });
      return { ...composer.heights(size, plan), picture: plan.frame.picture };
    });
  }

  /** The scripts that the frame needs and that have loaded. */
  #scriptsFor(frame: Frame): Script[] {
    return STAGE_SCRIPTS.filter(({ isNeeded }) => isNeeded(frame)).flatMap((script) => {
      if (!this.#scripts.has(script.name)) void this.#load(script);
      return this.#scripts.get(script.name) ?? [];
    });
  }

  async #load(wanted: (typeof STAGE_SCRIPTS)[number]): Promise<void> {
    this.#scripts.set(wanted.name, null);
    const script = await this.#intents.download<Script>(wanted.name, wanted.load(), () => void this.#load(wanted));
    if (script === null || this.#frame === null || !this.#root.isConnected) return;
    this.#scripts.set(wanted.name, script);
    if (script.style) adoptStyle(this.#root, script.style);
    this.#scene = null;
    this.update(this.#frame);
  }

  get #size(): StageSize {
    this.#availableSize ??= this.#measure();
    return this.#availableSize;
  }

  /** The size in the stage's own px, which a transform or zoom of the embedding page does not change. */
  #measure(): StageSize {
    const { clientWidth: width, clientHeight: height } = this.#root;
    const measure = measureIn(getComputedStyle(this.#root).fontFamily);
    return {
      width,
      height,
      fontSize: this.#fontSizeProbe.clientWidth,
      space: this.#fontSizeProbe.clientHeight,
      measure,
    };
  }

  /** Tells the parent element which heights the plan asks for, and lays it out in the size that the stage has. */
  #compose(plan: StagePlan, shorter: readonly StagePlan[], composer: Composer): StageScene {
    const size = this.#size;
    const heights = composer.heights(size, plan);
    const { minimum, natural, format } = heights;
    const least = Math.min(minimum, ...shorter.map((each) => composer.heights(size, each).minimum));
    const held = this.#heldFor(plan, heights);
    const preferred = held?.height ?? heights.preferred;
    const style = this.#root.parentElement?.style;
    style?.setProperty('--stage-min-height', `${minimum}`);
    style?.setProperty('--stage-least-height', `${least}`);
    const differs = (name: string, px: number) => style?.getPropertyValue(name) !== `${px}`;
    const isResized = differs('--stage-natural-height', natural) || differs('--stage-preferred-height', preferred);
    style?.setProperty('--stage-natural-height', `${natural}`);
    style?.setProperty('--stage-preferred-height', `${preferred}`);
    // The corner changes the stage's height. Left to `#draw`, it would come after the measuring, and if the height
    // then returns to what it was, as on the way back from a story, no observer would report that.
    if (hasSender(plan) !== this.#hadSender) this.#offerCorner(format, plan);
    // Measuring forces a layout, but without it the rows would flicker as the page grows. A hidden stage has no width.
    if ((isResized || this.#isSizeUnobserved) && this.#root.clientWidth > 0) this.#availableSize = null;
    if (isResized && !this.#isSizeUnobserved) {
      this.#isSizeUnobserved = true;
      requestAnimationFrame(() => {
        this.#isSizeUnobserved = false;
      });
    }
    // A box that is much taller than the stage asks for has to stretch the rows.
    const rows = held && this.#size.height <= MAX_SLACK * preferred && { rows: held.rows };
    return fittingScene(composer, [plan, ...shorter], { ...this.#size, ...rows });
  }

  /** The page puts its switch between clusters into the free corner above the producer's card. */
  #offerCorner(format: string, plan: StagePlan): void {
    this.#hadSender = hasSender(plan);
    this.#root.parentElement?.toggleAttribute('data-has-corner', format === 'wide' && this.#hadSender);
  }

  #resize(hasNewFont: boolean): void {
    if (hasNewFont) this.#availableSize = null;
    const available = this.#measure();
    const isSameSize = JSON.stringify(available) === JSON.stringify(this.#availableSize);
    if (this.#frame === null || available.width === 0 || isSameSize) return;
    this.#availableSize = available;
    this.#scene = null;
    this.update({ ...this.#frame, animates: false });
    // Forces a layout, so that the new positions apply before the next frame turns transitions on again.
    this.#measure();
  }

  /** Asks for the contents of records and messages once the pointer or the focus is on one. */
  readonly #onPointedAt = (event: Event): void => {
    const kind = event.composedPath().find(isInteractive)?.interaction.entity?.kind;
    if (this.#needsContents || this.#scene === null || (kind !== 'record' && kind !== 'message')) return;
    this.#needsContents = true;
    this.#requestViewport(this.#scene.plan.frame, this.#scene.grids);
  };

  #requestViewport(frame: Frame, grids: StageScene['grids']): void {
    this.#recordsPerLog = recordsPerLog(frame, grids, this.#recordsPerLog);
    const viewport = stageViewport(frame, this.#recordsPerLog, this.#needsContents);
    if (JSON.stringify(viewport) === this.#viewportJson) return;
    this.#viewportJson = JSON.stringify(viewport);
    this.#intents.setViewport(viewport);
  }

  #draw(scene: StageScene, scripts: readonly Script[]): void {
    const { layout, shapes } = scene;
    const { send } = this.#intents;
    this.#scene = scene;
    this.#root.style.setProperty('--em', `${layout.em}`);
    this.#root.style.setProperty('--small-em', `${layout.small}`);
    this.#root.parentElement?.style.setProperty('--stage-rows-end', `${Math.ceil(bottom(layout.foot))}`);
    if (this.#root.dataset.format !== layout.format) this.#root.dataset.format = layout.format;
    this.#offerCorner(layout.format, scene.plan);
    const lists = scripts.map(({ list }) => list?.(scene));
    const areListsOutside = this.#listsOutside.isConnected;
    this.#redraw(() => {
      render(sendForm(scene, send), this.#form);
      this.#paintStill(shapes);
      this.#paintMoving(shapesInMotion(scene));
      render(areListsOutside ? null : lists, this.#lists);
    });
    if (areListsOutside) this.#redrawOutside(() => render(lists, this.#listsOutside));
    this.#popover.update(shapes);
  }
}
