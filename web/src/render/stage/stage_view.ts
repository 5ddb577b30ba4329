// Keeps the stage's DOM in step with the frames it is given. The scene is made when the board or the size changes; between two
// boards only messages and rings are drawn again. Nothing is read from the layout while drawing.

import { render, html as template } from 'lit/html.js';
import type { Seen } from '../../engine/engine';
import { nothingSeen } from '../../engine/sight';
import type { Send } from '../../model/intent';
import { needsExtension } from '../../model/picture';
import { type Frame, isSamePicture, sightOf } from '../../scene/frame';
import { type Cast, heightsFor, type Room, smallText } from '../../scene/stage/layout';
import { castOf, type StageScene, stageScene } from '../../scene/stage/scene';
import { partitionsOnStage } from '../../scene/stage/selection';
import { Input, type PictureIntents } from '../input';
import { adopt, attribute, custom, flag, html } from '../nodes';
import { Stops } from '../stops';
import { tipFields } from '../tip';
import { clients } from './clients';
import { linkControls, topicControls } from './controls';
import { keepClear } from './keep_clear';
import type { Drawing } from './parts';
import { rows } from './rows';
import { arrows, motion } from './traffic';

/**
 * Records are asked for in steps of so many, so that a small change of size asks for nothing new. One step also fills a shared
 * picture, which is wider than a phone's stage.
 */
const RECORDS_STEP = 8;

/** How a frame becomes a scene, and what is drawn besides brokers and clients. */
export interface Staging {
  cast(frame: Frame): Cast;
  scene(frame: Frame, room: Room): StageScene;
  more?(scene: StageScene, drawing: Drawing): unknown;
}

const plain: Staging = { cast: castOf, scene: stageScene };

export class StageView {
  readonly #still = html('div', '');
  readonly #moving = html('div', 'st-motion');
  /** As wide as the reader's text is large. */
  readonly #ruler = html('span', 'st-ruler');
  readonly #root = html('div', 'st-stage', this.#ruler, this.#still, this.#moving);
  readonly #stops = new Stops();
  readonly #input: Input;
  readonly #intents: PictureIntents;
  readonly #send: Send;
  // Drawing may change the stage's height, which an observer must not do in its own callback.
  readonly #resized = new ResizeObserver(() => requestAnimationFrame(() => this.#resize()));
  #room: Room | null = null;
  #frame: Frame | null = null;
  #scene: StageScene | null = null;
  #sight = '';
  #records = 1;
  #extended: Staging | null = null;
  #layered: ((staging: Staging) => Staging) | null = null;

  constructor(host: HTMLElement, intents: PictureIntents, send: Send) {
    this.#intents = intents;
    this.#send = send;
    host.append(this.#root);
    this.#input = new Input(this.#root, this.#stops, intents, () => this.#frame?.board);
    for (const element of [this.#root, this.#ruler]) this.#resized.observe(element);
  }

  update(frame: Frame): void {
    const before = this.#frame;
    this.#frame = frame;
    if (this.#scene === null || before === null || !isSamePicture(before, frame)) {
      const scene = this.#staging(frame).scene(frame, this.#roomFor(frame));
      this.#scene = null;
      this.#ask(frame, scene);
      // The answer came as another frame, which is drawn already.
      if (this.#frame !== frame) return;
      this.#draw(frame, scene);
    } else render(motion(this.#scene, this.#drawing(frame)), this.#moving);
    flag(this.#root, 'data-glides', frame.glides);
    flag(this.#root, 'data-rushes', frame.rushes);
    if (this.#scene !== null) keepClear(this.#root, this.#scene, frame, this.#stops);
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
   * A quorum, groups and transactions are drawn by a script of their own, and so is the layer of internals. Until these are there,
   * the brokers stand alone.
   */
  #staging({ board, internals }: Frame): Staging {
    const isExtended = needsExtension(board);
    if (isExtended && this.#extended === null) void this.#extend();
    if (internals && this.#layered === null) void this.#fetchLayer();
    const staging = (isExtended && this.#extended) || plain;
    return (internals && this.#layered?.(staging)) || staging;
  }

  async #extend(): Promise<void> {
    this.#extended = plain;
    const loaded = await this.#intents.download('extension', import('./extended/staging'), () => void this.#extend());
    if (loaded === null) return;
    this.#extended = loaded.staging;
    this.#restage(loaded.style);
  }

  async #fetchLayer(): Promise<void> {
    this.#layered = (staging) => staging;
    const loaded = await this.#intents.download('internals', import('./internals'), () => void this.#fetchLayer());
    if (loaded === null) return;
    this.#layered = loaded.layered;
    this.#restage(loaded.style);
  }

  #restage(style: string): void {
    if (this.#frame === null || !this.#root.isConnected) return;
    adopt(this.#root, style);
    this.#scene = null;
    this.update(this.#frame);
  }

  #drawing(frame: Frame) {
    return { frame, stops: this.#stops, send: this.#send };
  }

  /** In the stage's own px, which a transform or zoom of the host page does not change. */
  #measure(): Room {
    return { width: this.#root.clientWidth, height: this.#root.clientHeight, text: this.#ruler.clientWidth };
  }

  #roomFor(frame: Frame): Room {
    const { least, liked } = heightsFor(this.#room ?? this.#measure(), this.#staging(frame).cast(frame));
    const host = this.#root.parentElement as HTMLElement;
    custom(host, '--least', least);
    custom(host, '--liked', liked);
    this.#room ??= this.#measure();
    return this.#room;
  }

  #resize(): void {
    const room = this.#measure();
    if (this.#frame === null || room.width === 0 || JSON.stringify(room) === JSON.stringify(this.#room)) return;
    this.#room = room;
    this.#scene = null;
    this.update({ ...this.#frame, glides: false });
    // Applies the new places before the next frame turns gliding on again.
    this.#measure();
  }

  #ask(frame: Frame, { rows, headings }: StageScene): void {
    const cells = rows.flatMap(({ replicas }) =>
      replicas.map((one) =>
        one === null ? 0 : Math.floor((one.panel.width - one.grid.labelWidth) / one.grid.cellWidth),
      ),
    );
    // It never asks for fewer again: cells widen and narrow with the offsets, and each change costs a second board.
    this.#records = Math.ceil(Math.max(this.#records, ...cells) / RECORDS_STEP) * RECORDS_STEP;
    const sight: Seen = {
      ...nothingSeen,
      ...sightOf(frame, [...partitionsOnStage(frame), ...headings.map(({ partition }) => partition.name)]),
      records: this.#records,
      idle: true,
      fields: tipFields,
    };
    if (JSON.stringify(sight) === this.#sight) return;
    this.#sight = JSON.stringify(sight);
    this.#intents.see(sight);
  }

  #draw(frame: Frame, scene: StageScene): void {
    const { layout } = scene;
    const drawing = this.#drawing(frame);
    this.#scene = scene;
    custom(this.#root, '--em', layout.em);
    custom(this.#root, '--small-em', smallText(layout.em));
    attribute(this.#root, 'data-shape', layout.shape);
    attribute(this.#root, 'data-lit', scene.lit.join(' '));
    flag(this.#root, 'data-flat', layout.flat);
    this.#input.redraw(frame, () => {
      render(
        template`${clients(scene, drawing)}${topicControls(scene, drawing)}${rows(scene, drawing)}${this.#staging(frame).more?.(scene, drawing)}${arrows(scene, drawing)}${linkControls(scene, drawing)}`,
        this.#still,
      );
      render(motion(scene, drawing), this.#moving);
    });
  }
}
