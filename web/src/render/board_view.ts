// Keeps the board's DOM in step with the frames it is given. The structure is compared when the frame brings
// another board; between two boards only the motion layer changes, and of that only transforms.

import type { Seen } from '../engine/engine';
import { nothingSeen } from '../engine/sight';
import type { Thing } from '../model/thing';
import { hasOverview, layoutFor, rowDetails, wantedOpen } from '../scene/detail';
import type { DockScene } from '../scene/dock';
import type { Frame } from '../scene/frame';
import { isSamePicture, sightOf } from '../scene/frame';
import type { Geometry, Layout } from '../scene/geometry';
import { type MotionScene, motionScene, type TokenScene } from '../scene/motion';
import { stripScenes } from '../scene/strip';
import { tableScene } from '../scene/table';
import { wireScenes } from '../scene/wire';
import { boardText as text } from '../text/board';
import { sizes } from '../tokens/tokens';
import { boardCss } from './board_css';
import { Input, type PictureIntents } from './input';
import { emOf, measure } from './measure';
import { MotionView } from './motion_view';
import { adopt, attribute, flag, html, Keyed, svg, write } from './nodes';
import type { OverviewView } from './overview_view';
import { ProcessesView } from './processes_view';
import { Stops } from './stops';
import { StripView } from './strip_view';
import { TableView } from './table_view';
import { mean, meaningOf } from './things';
import { tipFields } from './tip';

/** Tokens are drawn for text of this size (px) and grow with it. */
const drawnAt = 13;

export class BoardView {
  readonly #root = html('div', 'hw-board');
  readonly #stops = new Stops();
  readonly #processes = new ProcessesView(this.#stops);
  readonly #table = new TableView(this.#stops);
  #overview: OverviewView | null = null;
  #fetching = false;

  readonly #strips = new StripView();
  readonly #motion = new MotionView();
  readonly #onTheWay = html('ul', 'hw-said');
  readonly #waiting: Keyed<TokenScene | DockScene>;
  /** Maps each item of that list to the key of its message or parked request. */
  readonly #wayKeys = new WeakMap<HTMLElement, string>();
  /** Ten digits in the font of offsets, measured to follow the page's text size. */
  readonly #ruler = html('span', 'hw-ruler', '0000000000');

  readonly #resized = new ResizeObserver(() => this.#restyle());
  readonly #intents: PictureIntents;
  readonly #input: Input;
  #frame: Frame | null = null;
  #sight: Seen | null = null;
  #geometry: Geometry | null = null;
  #layout: Layout = 'wide';
  #em = drawnAt;
  #width = -1;

  /** `host` must be connected: the style sheet is added to its root, which has the design tokens. */
  constructor(host: HTMLElement | ShadowRoot, intents: PictureIntents) {
    this.#intents = intents;
    const strips = svg('svg', { class: 'hw-layer', 'aria-hidden': 'true' }, this.#strips.element);
    const motion = svg('svg', { class: 'hw-layer', 'aria-hidden': 'true' }, this.#motion.element);
    this.#ruler.setAttribute('aria-hidden', 'true');
    this.#onTheWay.setAttribute('aria-label', text.onTheWay);
    this.#waiting = new Keyed<TokenScene | DockScene>(
      this.#onTheWay,
      ({ key }) => key,
      (scene) => this.#wayStop(scene),
    );
    this.#root.append(this.#ruler, this.#processes.element, this.#table.element, strips, motion, this.#onTheWay);
    adopt(host, boardCss);
    host.append(this.#root);
    this.#input = new Input(
      this.#root,
      this.#stops,
      { ...intents, open: (partition) => this.#open(partition) },
      {
        board: () => this.#frame?.board,
        signOf: (stop) => this.#signOf(stop),
        paintedAt: (event) => this.#overview?.meaningAt(event),
        pointAt: (message) => this.#motion.point(message),
      },
    );
    for (const element of [this.#root, this.#ruler]) this.#resized.observe(element);
  }

  /** How many record cells per replica the board can show now. */
  get #records(): number {
    const widths = [...(this.#geometry?.replicas.values() ?? [])].map(({ strip }) => strip.width);
    const width = Math.max(this.#width / 4, ...widths);
    return Math.max(8, Math.ceil(width / (sizes.cellWidth * this.#em)) + 2);
  }

  /** Requests the visible part of the board, if that has changed. */
  #ask(frame: Frame): void {
    const { openPartition, focus, board } = frame;
    const details = rowDetails(board, this.#layout, openPartition, focus);
    const open = [...details].flatMap(([name, detail]) => (detail === 'open' ? [name] : []));
    const wanted = hasOverview(board) ? wantedOpen(openPartition, focus) : null;
    const sight: Seen = {
      ...nothingSeen,
      records: this.#records,
      ...(board.topics.length > 0 ? this.#overview?.sight : null),
      ...sightOf(frame, wanted === null ? open : [...open, wanted]),
      idle: frame.idleMessages,
      fields: hasOverview(board) ? 0 : tipFields,
    };
    if (this.#sight !== null && JSON.stringify(this.#sight) === JSON.stringify(sight)) return;
    this.#sight = sight;
    this.#intents.see(sight);
  }

  update(frame: Frame): void {
    const last = this.#frame;
    this.#frame = frame;
    if (last === null) {
      // Request as many records as fit before drawing; they arrive with the next frame.
      this.#size(frame);
      this.#ask(frame);
      if (this.#frame !== frame) return;
    }
    const same = last !== null && this.#geometry !== null && isSamePicture(last, frame);
    if (!same) this.#draw(frame);
    this.#move(frame);
    if (!same) this.#ask(frame);
    if (last !== null && frame.board.partitionCount > last.board.partitionCount) this.#reveal(frame, last);
  }

  /** Scrolls to the first row that was not there before. */
  #reveal({ board }: Frame, { board: before }: Frame): void {
    const added = board.partitions.find(({ name }) => !before.partitions.some((old) => old.name === name));
    this.#stops.byKey.get(`partition|${added?.name}`)?.closest('tbody')?.scrollIntoView({ block: 'nearest' });
  }

  /** Removes the board and its observers. */
  destroy(): void {
    this.#resized.disconnect();
    this.#overview?.destroy();
    this.#root.remove();
  }

  #restyle(): void {
    // Watch the height too: a log that shrinks moves everything below it.

    const placed =
      this.#root.clientWidth === this.#width && Math.abs(this.#root.offsetHeight - (this.#geometry?.height ?? -1)) < 1;
    if ((placed && emOf(this.#root) === this.#em) || !this.#frame) return;
    this.#geometry = null;
    this.#draw(this.#frame);
    this.#move(this.#frame);
    this.#ask(this.#frame);
  }

  #move({ time, reducedMotion }: Frame): void {
    this.#motion.move(time, reducedMotion);
    this.#overview?.move(time, reducedMotion);
  }

  /** Loads the overview's code, which only large boards need. */
  #fetchOverview(): void {
    if (this.#fetching) return;
    this.#fetching = true;
    const retry = () => {
      this.#fetching = false;
      this.#fetchOverview();
    };
    void this.#intents.download('overview', import('./overview_view'), retry).then((loaded) => {
      if (loaded === null || !this.#root.isConnected) return;
      const overview = new loaded.OverviewView(this.#stops, () => this.#sightChanged());
      adopt(this.#root, overview.css);
      this.#processes.element.after(overview.element);
      this.#overview = overview;
      this.#sightChanged();
    });
  }

  /** The overview has scrolled: request the newly visible rows. */
  #sightChanged(): void {
    if (!this.#frame) return;
    this.#geometry = null;
    this.#draw(this.#frame);
    this.#move(this.#frame);
    this.#ask(this.#frame);
  }

  #size(frame: Frame): void {
    if (!this.#geometry) {
      this.#width = this.#root.clientWidth;
      this.#em = emOf(this.#root);
      this.#root.style.setProperty('--hw-scale', String(this.#em / drawnAt));
    }
    this.#layout = layoutFor(this.#width, this.#em, frame.board.brokers.length);
  }

  #draw(frame: Frame): void {
    this.#input.redraw(frame, () => this.#drawParts(frame));
  }

  #drawParts(frame: Frame): void {
    this.#size(frame);
    if (attribute(this.#root, 'data-layout', this.#layout)) this.#geometry = null;
    flag(this.#root, 'data-still', !frame.glides);
    const many = hasOverview(frame.board);
    if (many) this.#fetchOverview();
    if (this.#overview !== null && this.#overview.element.hidden === many) {
      this.#overview.element.hidden = !many;
      this.#geometry = null;
    }

    const table = tableScene(frame, this.#layout);
    const changed = [this.#processes.update(table), this.#table.update(table)];
    if (many) {
      flag(this.#root, 'data-overview', true);
      flag(this.#root, 'data-opened', table.rows.length > 0);
      this.#overview?.update(frame, { width: this.#width, em: this.#em });
    } else flag(this.#root, 'data-overview', false);
    this.#stops.forget();
    if (changed.includes(true) || !this.#geometry) {
      const measured = {
        table: this.#table,
        stops: this.#stops,
        band: this.#processes.controllers,
        ruler: this.#ruler,
      };
      if (this.#layout === 'wide') this.#table.level();
      this.#geometry = measure(this.#root, measured, { layout: this.#layout, overview: many }, this.#em);
    }
    const motion = motionScene(frame, this.#geometry);
    this.#strips.update(stripScenes(frame, this.#geometry), wireScenes(frame.board, this.#geometry, motion.busy));
    this.#motion.update(motion);
    this.#listOnTheWay(motion);
  }

  /** Lists messages and parked requests for screen readers and the keyboard. */
  #listOnTheWay({ tokens, docks }: MotionScene): void {
    this.#waiting.sync([...tokens, ...docks.filter(({ kind }) => kind !== 'session')]);
  }

  #wayStop(scene: TokenScene | DockScene) {
    const element = html('li', '');
    const button = html('span', '');
    button.setAttribute('role', 'button');
    button.tabIndex = -1;
    element.append(button);
    const thing: Thing = 'message' in scene ? { kind: 'message', key: scene.message } : scene.thing;
    mean(button, { thing });
    this.#wayKeys.set(button, scene.key);
    return {
      element,
      update: (next: TokenScene | DockScene) => {
        this.#stops.byKey.set(`way|${scene.key}`, button);
        return write(button, next.said);
      },
    };
  }

  /** Opens the row of a partition below the overview, or closes it there. */
  #open(partition: string | null): void {
    const frame = this.#frame;
    const isOpen = frame !== null && hasOverview(frame.board) && frame.openPartition === partition;
    this.#intents.open(isOpen ? null : partition);
    if (this.#overview !== null && !isOpen) this.#table.element.scrollIntoView({ block: 'nearest' });
  }

  /** The drawn shape of an invisible focus target: a record, a message or a parked request. */
  #signOf(stop: HTMLElement): Element | null {
    const key = this.#wayKeys.get(stop);
    if (key !== undefined) return this.#motion.sign(key);
    const thing = meaningOf([stop])?.meaning.thing;
    return thing?.kind === 'record' ? this.#strips.record(thing.partition, thing.broker, thing.offset) : null;
  }
}
