// Moments of a run as a picture that stands alone: an SVG of the stage and the overview, the caption, and all of it in words for
// who cannot see it. No style sheet, no script, no id, nothing fetched.

import type { Caption } from '../../engine/view';
import type { Frame } from '../../scene/frame';
import { round } from '../../scene/route';
import type { StageScene } from '../../scene/stage/scene';
import { boardText } from '../../text/board';
import { pictureWords } from '../../text/picture';
import { element, type Markup } from './markup';
import { overviewDrawing } from './overview';
import { font, type Palette, palette, type Theme } from './palette';
import { stageDrawing, stageHeight, stageWidth } from './stage';
import { cut, lines, textElement, type Word } from './words';

type Words = Pick<Caption, 'headline' | 'text'> & { warns?: boolean };

/** One run at one moment. */
export interface Pane {
  frame: Frame;
  hasOverview: boolean;
  /** What tells it from the run beside it. */
  label?: Words;
}

/** One moment, of one run or of two side by side. */
export interface Shot {
  story: string;
  caption: Words | null;
  panes: Pane[];
  /** Says that a wait is being shortened. */
  note?: string;
}

/** In px: the width of one pane, and the heights of the parts from top to bottom. */
export type Sizes = Record<'width' | 'caption' | 'label' | 'overview' | 'stage', number>;

export interface Picture {
  svg: string;
  width: number;
  height: number;
}

const [MARGIN, GAP, FOOT, PANE_BESIDE_ANOTHER] = [24, 32, 44, 700];
const CAPTION = { headline: 26, text: 17 };
const LABEL = { headline: 18, text: 15 };

const totalWidth = (width: number, panes: number) => panes * width + (panes - 1) * GAP;

/** Sizes that fit all the shots, so that nothing jumps in an animation. */
export function sizesOf(shots: readonly Shot[], wantedWidth?: number): Sizes {
  const panes = shots.flatMap((shot) => shot.panes);
  const most = <T>(items: readonly T[], size: (item: T) => number) => Math.ceil(Math.max(0, ...items.map(size)));
  const count = shots[0]?.panes.length ?? 1;
  const width = wantedWidth ?? (count > 1 ? PANE_BESIDE_ANOTHER : most(panes, ({ frame }) => stageWidth(frame)));
  const colour = palette('light');
  const overviews = [...new Set(panes.flatMap(({ frame, hasOverview }) => (hasOverview ? frame.board : [])))];
  return {
    width,
    caption: most(shots, ({ caption }) => paragraph(caption, totalWidth(width, count), CAPTION).height),
    label: most(panes, ({ label }) => paragraph(label ?? null, width, LABEL).height),
    overview: most(overviews, (board) => overviewDrawing(board, width, colour).height + 16),
    stage: most(panes, ({ frame }) => stageHeight(frame, width)),
  };
}

/** Several shots stand one below the other. */
export function picture(shots: readonly Shot[], theme: Theme, sizes = sizesOf(shots)): Picture {
  const colour = palette(theme);
  const width = totalWidth(sizes.width, shots[0]?.panes.length ?? 1) + 2 * MARGIN;
  const each = MARGIN + sizes.caption + sizes.label + sizes.overview + sizes.stage + FOOT;
  const height = shots.length * each;
  const drawings = shots.map((shot) => shotDrawing(shot, sizes, colour));
  const [{ story, caption, panes }] = shots as [Shot];
  const size = { viewBox: `0 0 ${width} ${height}`, width, height };
  const svg = element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', ...size, role: 'img', 'font-family': font('font') },
    element('title', {}, pictureWords.title(story, panes[0]?.frame.time ?? 0, caption?.headline ?? null)),
    element('desc', {}, drawings.flatMap(({ said }) => said).join(' ')),
    element('rect', { width, height, fill: colour('paper') }),
    ...drawings.flatMap(({ shapes }, index) => [
      ...(index === 0 ? [] : [element('rect', { y: index * each, width, height: 1, fill: colour('wire') })]),
      placed(MARGIN, index * each + MARGIN, shapes),
    ]),
  );
  return { svg: svg.text, width, height };
}

const placed = (x: number, y: number, shapes: Markup[]) =>
  element('g', { transform: `translate(${x} ${round(y)})` }, ...shapes);

function shotDrawing({ story, caption, panes, note = '' }: Shot, sizes: Sizes, colour: Palette) {
  const width = totalWidth(sizes.width, panes.length);
  const texts = (words: Word[]) => words.map((word) => textElement(word, colour));
  const sentences = (words?: Words | null) => (words ? [`${words.headline} ${words.text}`] : []);
  const said = sentences(caption);
  const drawn = panes.map(({ frame, hasOverview, label }, column) => {
    const { board } = frame;
    const stage = stageDrawing(frame, colour, sizes.width, sizes.stage);
    const many = hasOverview ? [pictureWords.many(board.partitionCount, board.brokers.length)] : [];
    said.push(...sentences(label), ...many, ...saidOf(stage.scene));
    return placed(column * (sizes.width + GAP), sizes.caption, [
      ...texts(paragraph(label ?? null, sizes.width, LABEL).words),
      ...(hasOverview ? [placed(0, sizes.label, overviewDrawing(board, sizes.width, colour).shapes)] : []),
      placed(0, sizes.label + sizes.overview, stage.shapes),
    ]);
  });
  const y = sizes.caption + sizes.label + sizes.overview + sizes.stage + FOOT / 2;
  const foot = pictureWords.foot(cut(story, width / 2.5, 13), panes[0]?.frame.time ?? 0);
  const words: Word[] = [
    ...paragraph(caption, width, CAPTION).words,
    { x: width, y, anchor: 'end', fill: 'quiet', size: 13, text: foot },
    ...(note === '' ? [] : [{ x: 0, y, fill: 'accent', size: 14, text: note }]),
  ];
  return { shapes: [...texts(words), ...drawn], said };
}

function paragraph(said: Words | null, width: number, sizes: typeof CAPTION): { words: Word[]; height: number } {
  if (said === null) return { words: [], height: 0 };
  const words: Word[] = [];
  let y = 0;
  for (const part of ['headline', 'text'] as const) {
    const [size, bold] = [sizes[part], part === 'headline'];
    for (const text of lines(said[part], Math.min(width, 70 * size), size, { bold })) {
      words.push({ x: 0, y: y + 0.67 * size, text, size, bold, fill: bold ? 'ink' : said.warns ? 'error' : 'quiet' });
      y += 1.35 * size;
    }
  }
  return { words, height: y + 0.7 * sizes.text };
}

/** What those hear who cannot see the stage: every broker that is not as usual, every partition and every replica. */
function saidOf({ headings, rows }: StageScene): string[] {
  return [
    ...rows.flatMap(({ broker, state }) => (state === '' ? [] : `${boardText.broker(broker.id)}: ${state}.`)),
    ...headings.flatMap(({ partition, facts }, column) => [
      `${partition.name}: ${facts}.`,
      ...rows.flatMap(({ replicas }) => replicas[column]?.said ?? []),
    ]),
  ];
}
