// Renders moments of a run as a self-contained SVG: caption, overview, stage, and a description for screen readers. The SVG has
// no style sheet, script, id or external reference.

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
import { type TextRun, textElement, truncate, wrapLines } from './text';

type Heading = Pick<Caption, 'headline' | 'text'> & { warns?: boolean };

/** One run at one moment. */
export interface Pane {
  frame: Frame;
  hasOverview: boolean;
  /** In a comparison, the heading that distinguishes this run from the other. */
  label?: Heading;
}

/** One moment, of one run or of two side by side. */
export interface Shot {
  story: string;
  caption: Heading | null;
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

/** Renders the shots one below the other. */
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
    element('desc', {}, drawings.flatMap(({ description }) => description).join(' ')),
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
  const texts = (words: TextRun[]) => words.map((word) => textElement(word, colour));
  const sentences = (words?: Heading | null) => (words ? [`${words.headline} ${words.text}`] : []);
  const description = sentences(caption);
  const drawn = panes.map(({ frame, hasOverview, label }, column) => {
    const { board } = frame;
    const stage = stageDrawing(frame, colour, sizes.width, sizes.stage);
    const many = hasOverview ? [pictureWords.many(board.partitionCount, board.brokers.length)] : [];
    description.push(...sentences(label), ...many, ...describeStage(stage.scene));
    return placed(column * (sizes.width + GAP), sizes.caption, [
      ...texts(paragraph(label ?? null, sizes.width, LABEL).words),
      ...(hasOverview ? [placed(0, sizes.label, overviewDrawing(board, sizes.width, colour).shapes)] : []),
      placed(0, sizes.label + sizes.overview, stage.shapes),
    ]);
  });
  const y = sizes.caption + sizes.label + sizes.overview + sizes.stage + FOOT / 2;
  const foot = pictureWords.foot(truncate(story, width / 2.5, 13), panes[0]?.frame.time ?? 0);
  const words: TextRun[] = [
    ...paragraph(caption, width, CAPTION).words,
    { x: width, y, anchor: 'end', fill: 'quiet', size: 13, text: foot },
    ...(note === '' ? [] : [{ x: 0, y, fill: 'accent', size: 14, text: note }]),
  ];
  return { shapes: [...texts(words), ...drawn], description };
}

function paragraph(
  description: Heading | null,
  width: number,
  sizes: typeof CAPTION,
): { words: TextRun[]; height: number } {
  if (description === null) return { words: [], height: 0 };
  const words: TextRun[] = [];
  let y = 0;
  for (const part of ['headline', 'text'] as const) {
    const [size, bold] = [sizes[part], part === 'headline'];
    for (const text of wrapLines(description[part], Math.min(width, 70 * size), size, { bold })) {
      words.push({
        x: 0,
        y: y + 0.67 * size,
        text,
        size,
        bold,
        fill: bold ? 'ink' : description.warns ? 'error' : 'quiet',
      });
      y += 1.35 * size;
    }
  }
  return { words, height: y + 0.7 * sizes.text };
}

/** The description for screen readers: every unhealthy broker, every partition and every replica. */
function describeStage({ headings, rows }: StageScene): string[] {
  return [
    ...rows.flatMap(({ broker, state }) => (state === '' ? [] : `${boardText.broker(broker.id)}: ${state}.`)),
    ...headings.flatMap(({ partition, facts }, column) => [
      `${partition.name}: ${facts}.`,
      ...rows.flatMap(({ replicas }) => replicas[column]?.description ?? []),
    ]),
  ];
}
