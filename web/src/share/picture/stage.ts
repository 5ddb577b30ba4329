// The stage as elements of a picture. The scene places everything; this gives it the looks that the page takes from its styles.

import { needsExtension } from '../../model/picture';
import type { Frame } from '../../scene/frame';
import { type Point, type Rect, right } from '../../scene/geometry';
import { lengthOf } from '../../scene/length';
import { spot } from '../../scene/message';
import { along, path, round } from '../../scene/route';
import { linkSigns } from '../../scene/sign';
import type { VoterScene } from '../../scene/stage/extended/quorum';
import { type ExtendedScene, extendedCast, extendedScene } from '../../scene/stage/extended/scene';
import { heightsFor, smallText } from '../../scene/stage/layout';
import type { PanelScene } from '../../scene/stage/replica';
import { castOf, type RowScene, type StageScene, stageScene } from '../../scene/stage/scene';
import { boardText } from '../../text/board';
import { stageText } from '../../text/stage';
import { glyphElement } from './glyph';
import { type Attributes, element, type Markup } from './markup';
import { foldedShapes } from './overview';
import type { Palette } from './palette';
import { cut, lines, textElement, type Word } from './words';

const TEXT = 16;
const SMALL = smallText(TEXT);
const LINE = 1.25 * SMALL;
const DASHED = { 'stroke-dasharray': '5 4' };

export function stageDrawing(shown: Frame, colour: Palette, isWide = false) {
  // A picture has no buttons.
  const frame = { ...shown, canAct: false, internals: false };
  const isExtended = needsExtension(frame.board);
  const cast = isExtended ? extendedCast(frame) : castOf(frame);
  const room = { width: isWide || cast.partitions > 1 ? 880 : 680, height: 0, text: TEXT };
  room.height = heightsFor(room, cast).liked;
  const extended = isExtended ? extendedScene(frame, room) : null;
  const scene = extended ?? stageScene(frame, room);
  const pen = new StagePen(colour, frame.time);
  const shapes = [
    ...scene.headings.map((heading) => pen.heading(heading)),
    ...scene.rows.map((row) => pen.row(row)),
    ...scene.arrows.map((arrow) => pen.arrow(arrow)),
    // After the arrows, so that no line crosses a word.
    ...scene.rows.flatMap(({ replicas }) => replicas.map((panel) => (panel === null ? [] : pen.panelWords(panel)))),
    ...scene.rows.flatMap(({ tiles }) => tiles.map((tile) => foldedShapes(tile, colour))),
    extended === null ? [] : pen.extension(extended),
    ...scene.waits.map((wait) => pen.wait(wait)),
    ...scene.movers.map((mover) => pen.mover(mover, room.width)),
    ...scene.clients.map((client) => pen.client(client)),
  ];
  return { scene, width: scene.layout.width, height: scene.layout.height, shapes: shapes.flat() };
}

const centre = ({ x, y, width, height }: Rect): Point => ({ x: x + width / 2, y: y + height / 2 });
const moved = ({ x, y }: Point) => `translate(${round(x)} ${round(y)})`;
const groundOf = ({ replica }: PanelScene) => (replica.standing === 'leads' ? 'panel' : 'raised');

class StagePen {
  constructor(
    readonly colour: Palette,
    readonly time: number,
  ) {}

  heading({ partition, rect, facts, warns }: StageScene['headings'][number]): Markup[] {
    const at = { x: rect.x + 12, y: centre(rect).y };
    const name = cut(partition.name, rect.width - lengthOf(facts, SMALL) - 24, SMALL, { mono: true });
    return [
      this.#text(name, at, { fill: 'ink', mono: true, bold: true }),
      this.#text(
        facts,
        { ...at, x: at.x + lengthOf(name, SMALL, { mono: true }) + 12 },
        warns ? { fill: 'warning' } : {},
      ),
    ];
  }

  row({ broker, card, name, panels, replicas, state, rack }: RowScene): Markup[] {
    const below = lines(`${rack} ${state}`, name.width - 24, SMALL).slice(0, 3);
    const line = (i: number) => ({ x: name.x + 16, y: centre(name).y + (i - below.length / 2) * LINE });
    return [
      this.#box(card, 16, 'paper', 'wire', broker.state === 'down' ? DASHED : { 'stroke-width': 0.5 }),
      this.#text(boardText.broker(broker.id), line(0), { fill: 'ink', size: TEXT, bold: true }),
      ...below.map((words, i) => this.#text(words, line(i + 1), state === '' ? {} : { fill: 'warning' })),
      ...replicas.flatMap((panel, i) =>
        panel === null
          ? this.#text(boardText.noReplica, centre(panels[i] ?? card), { anchor: 'middle' })
          : this.#panel(panel),
      ),
    ];
  }

  #panel(scene: PanelScene): Markup[] {
    const { panel, grid, replica, records, flag, stable } = scene;
    const top = panel.y + grid.top;
    const cell = (x: number) => ({ x, y: top, width: grid.cellWidth, height: grid.cellHeight });
    const pole = (x: number) => `M${round(x)} ${round(top + grid.cellHeight + 4)}V${round(top - 10)}`;
    const [ink, warning] = [this.colour('ink'), this.colour('warning')];
    return [
      this.#box(panel, 11, groundOf(scene), replica.standing === 'leads' ? `epoch-${scene.tone}` : 'raised'),
      ...records.flatMap(({ name, offset, tone, state, doomed, nature, word }) =>
        this.#record(
          [name, String(offset), word ?? (nature === 'aborted' ? nature : '')],
          cell(grid.x(offset)),
          doomed ? 'error' : state === 'unknown' ? 'quiet' : `epoch-${tone}`,
          state === 'below' && !doomed,
        ),
      ),
      ...scene.cut.flatMap(({ name, offset }, i) =>
        this.#record(
          [name, String(offset)],
          cell(grid.x(scene.cut[0]?.offset ?? 0) + i * grid.cellWidth),
          'error',
          false,
        ),
      ),
      ...(scene.hasEarlier ? [this.#text('…', { x: panel.x + 4, y: top + grid.cellHeight / 2 }, {})] : []),
      ...scene.spans.flatMap(({ kind, words, x, width, labelX }) => {
        const [y, side] = kind === 'behind' ? [top + grid.cellHeight, 1] : [top, -1];
        const fill = kind === 'lag' ? 'ink' : kind === 'behind' ? 'warning' : 'error';
        const d = `M${round(x + 2)} ${round(y)}v${4 * side}h${round(width - 4)}v${-4 * side}`;
        return [
          ...(width === 0 ? [] : [element('path', { d, fill: 'none', stroke: this.colour(fill), 'stroke-width': 2 })]),
          ...(labelX === null ? [] : [this.#text(words, { x: labelX, y: y + 13 * side }, { fill })]),
        ];
      }),
      ...(stable === null ? [] : [element('path', { d: pole(stable), stroke: warning, 'stroke-width': 3, ...DASHED })]),
      ...(flag === null
        ? []
        : [element('path', { d: `${pole(flag)}l10 4-10 4`, fill: ink, stroke: ink, 'stroke-width': 2.5 })]),
    ];
  }

  panelWords(scene: PanelScene): Markup[] {
    const { panel, grid, role, marks, notes } = scene;
    const tone = scene.warns ? 'warning' : scene.replica.standing === 'leads' ? `epoch-${scene.tone}` : 'quiet';
    const words = [
      this.#text(
        cut(role + marks, panel.width - 24, SMALL, { bold: true }),
        { x: panel.x + 12, y: panel.y + 14 },
        { fill: tone, bold: true },
      ),
      ...notes.map(({ words, x, ends, warns }) =>
        this.#text(
          words,
          { x: x + (ends ? -6 : 6), y: panel.y + grid.top + grid.cellHeight + 10 },
          { fill: warns ? 'warning' : 'quiet', anchor: ends ? 'end' : 'start' },
        ),
      ),
    ];
    return [this.#halo(groundOf(scene), ...words)];
  }

  arrow({ way, phase, link, label, labelRect }: StageScene['arrows'][number]): Markup[] {
    const tone = link === null ? 'quiet' : link === 'cut' ? 'error' : 'warning';
    const line = { fill: 'none', stroke: this.colour(tone), 'stroke-width': 1.75 };
    const tip = along(way, 1);
    const sign = (d: string) =>
      element(
        'g',
        { ...line, transform: moved(along(way, 0.2)) },
        element('circle', { r: 11, fill: this.colour('paper') }),
        element('path', { d }),
      );
    return [
      element('path', { d: path(way), ...line, ...(phase === 'resting' || link !== null ? DASHED : {}) }),
      element('path', {
        d: 'M2 0L-10 -6V6Z',
        fill: line.stroke,
        transform: `${moved(tip)} rotate(${round(tip.turn)})`,
      }),
      ...(link === null ? [] : [sign(linkSigns[link])]),
      this.#box(labelRect, labelRect.height / 2, 'paper', tone),
      this.#text(label, centre(labelRect), { fill: tone, bold: true, anchor: 'middle' }),
    ];
  }

  wait({ kind, x, y, radius, label, until }: StageScene['waits'][number]): Markup[] {
    const [fill, words] =
      kind === 'timer' ? ['warning', `${label} ${stageText.seconds(until - this.time)}`] : ['quiet', label];
    return [
      element('circle', {
        transform: moved({ x, y }),
        r: round(radius),
        fill: 'none',
        stroke: this.colour(fill),
        'stroke-width': 2,
      }),
      this.#text(words, { x: x + 1.7 * radius, y }, { fill }),
    ];
  }

  /** In the middle of its way, and small: in a still picture, records of full size would seem to belong to a log. */
  mover(mover: StageScene['movers'][number], stageWidth: number): Markup[] {
    const at = spot(mover, this.time, true);
    const glyph = glyphElement(mover, at.turn, this.colour);
    const gap = 16 + 5 * mover.cargo.length;
    const x = at.x + gap + lengthOf(mover.label, SMALL) < stageWidth ? at.x + gap : at.x - gap;
    return [
      element('g', { transform: `${moved(at)} scale(1.4)` }, glyph),
      this.#halo('paper', this.#text(mover.label, { ...at, x }, { fill: 'ink', anchor: x > at.x ? 'start' : 'end' })),
    ];
  }

  client({ kind, name, lines, list = [], rect }: StageScene['clients'][number]): Markup[] {
    const [x, anchor] = kind === 'consumer' ? [right(rect) - 8, 'end' as const] : [rect.x + 8, 'start' as const];
    const rows =
      kind === 'controller'
        ? [[name, ...lines].join(' ')]
        : [
            [name, ...lines].join(' · '),
            ...list.map(({ records, words }) => [...records.map((one) => one.name), words].join(' ')),
          ];
    return rows.map((words, i) => {
      const look = i === 0 ? { fill: 'ink', bold: true } : {};
      return this.#text(
        cut(words, rect.width - 8, SMALL, look),
        { x, y: rect.y + (i + 0.6) * LINE },
        { anchor, ...look },
      );
    });
  }

  extension({ quorum, groups, marks }: ExtendedScene): Markup[] {
    const title = ({ x, y }: Rect, name: string, facts: string) => [
      this.#text(name, { x: x + 12, y: y + LINE }, { fill: 'ink', bold: true }),
      this.#text(facts, { x: x + 24 + 1.2 * lengthOf(name, SMALL, { bold: true }), y: y + LINE }, {}),
    ];
    return [
      ...(quorum === null
        ? []
        : [
            title(quorum.heading.rect, quorum.heading.title, quorum.heading.facts),
            ...quorum.voters.map((one) => this.#voter(one)),
          ]),
      ...groups.map((group) => [
        this.#box(group.card, 16, 'paper', 'wire', { 'stroke-width': 1 }),
        ...title(group.card, group.title, [group.lag, ...group.status].join(' · ')),
      ]),
      ...marks.map(({ kind, words, rect, stem }) => {
        const tone = { position: 'ink', saved: 'epoch-2', pending: 'epoch-2', stable: 'warning' }[kind];
        return [
          ...(stem === null ? [] : [this.#box(stem, 0, tone, tone, { 'stroke-width': 0 })]),
          this.#box(rect, 4, 'paper', tone),
          this.#text(words, centre(rect), { fill: tone, anchor: 'middle' }),
        ];
      }),
    ].flat();
  }

  #voter({ controller, card, head, name, role, tone, warns, batches }: VoterScene): Markup[] {
    const line = (i: number) => ({ x: head.x + 16, y: centre(head).y + (role === '' ? 0 : i * LINE) });
    const edge = controller.state === 'down' ? DASHED : { 'stroke-width': controller.active ? 2 : 0.5 };
    return [
      this.#box(card, 11, 'paper', controller.active ? `epoch-${tone}` : 'wire', edge),
      this.#text(name, line(-0.5), { fill: 'ink', bold: true }),
      this.#text(role, line(0.5), warns ? { fill: 'warning' } : {}),
      ...batches.flatMap(({ words, rect, tone, state, doomed }) =>
        this.#record(
          words,
          rect,
          doomed ? 'error' : state === 'unknown' ? 'quiet' : `epoch-${tone}`,
          state === 'below',
        ),
      ),
    ];
  }

  #record(words: string | string[], cell: Rect, tone: string, isFilled: boolean): Markup[] {
    const rows = [words].flat().filter(Boolean);
    const [fill, { x, y }] = [isFilled ? 'on-epoch' : tone, centre(cell)];
    const inner = { x: cell.x + 3, y: cell.y + 3, width: cell.width - 6, height: cell.height - 6 };
    return [
      this.#box(inner, 7, isFilled ? tone : 'paper', tone, tone === 'error' ? DASHED : {}),
      ...rows.map((row, i) =>
        rows.length === 1
          ? this.#text(row, { x, y }, { fill, size: TEXT, bold: true, anchor: 'middle' })
          : this.#text(
              cut(row, cell.width, SMALL),
              { x, y: y + (i - (rows.length - 1) / 2) * TEXT },
              { fill, bold: i === 0, anchor: 'middle' },
            ),
      ),
    ];
  }

  #box({ x, y, width, height }: Rect, radius: number, fill: string, stroke: string, more: Attributes = {}): Markup {
    const place = { x: round(x), y: round(y), width: round(width), height: round(height), rx: round(radius) };
    return element('rect', {
      ...place,
      fill: this.colour(fill),
      stroke: this.colour(stroke),
      'stroke-width': 2,
      ...more,
    });
  }

  #text(text: string, { x, y }: Point, look: Partial<Word>): Markup {
    return textElement({ text, x, y, fill: 'quiet', size: SMALL, ...look }, this.colour);
  }

  #halo(ground: string, ...words: Markup[]): Markup {
    return element(
      'g',
      { stroke: this.colour(ground), 'stroke-width': 4, 'stroke-linejoin': 'round', 'paint-order': 'stroke' },
      ...words,
    );
  }
}
