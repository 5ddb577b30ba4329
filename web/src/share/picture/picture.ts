// Renders moments of a run as a self-contained SVG: caption, overview, stage, and a description for screen readers. The SVG has
// no style sheet, script, id or external reference.

import type { Caption } from '../../engine/view';
import type { Frame } from '../../scene/frame';
import { pictureWords } from '../../text/picture';
import { element } from './markup';
import { drawOverview } from './overview';
import { font, palette, type Theme } from './palette';
import { Pen, translation } from './pen';
import { drawStage, stageHeight, stageWidth } from './stage';
import { truncate, wrapLines } from './text';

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

const [MARGIN, PANE_GAP, FOOTER_HEIGHT, COMPARED_PANE_WIDTH] = [24, 32, 44, 700];
const CAPTION_PX = { headline: 26, text: 17 };
const LABEL_PX = { headline: 18, text: 15 };

const totalWidth = (width: number, panes: number) => panes * width + (panes - 1) * PANE_GAP;

/** Sizes that fit all the shots, so that nothing jumps in an animation. */
export function sizesOf(shots: readonly Shot[], wantedWidth?: number): Sizes {
  const panes = shots.flatMap((shot) => shot.panes);
  const largest = <T>(items: readonly T[], size: (item: T) => number) => Math.ceil(Math.max(0, ...items.map(size)));
  const count = shots[0]?.panes.length ?? 1;
  const width = wantedWidth ?? (count > 1 ? COMPARED_PANE_WIDTH : largest(panes, ({ frame }) => stageWidth(frame)));
  // The parts are drawn with a spare pen, to learn their heights.
  const pen = new Pen(palette('light'));
  const overviews = [...new Set(panes.flatMap(({ frame, hasOverview }) => (hasOverview ? frame.board : [])))];
  return {
    width,
    caption: largest(shots, ({ caption }) => drawHeading(pen, caption, totalWidth(width, count), CAPTION_PX)),
    label: largest(panes, ({ label }) => drawHeading(pen, label, width, LABEL_PX)),
    overview: largest(overviews, (board) => drawOverview(pen, board, width) + 16),
    stage: largest(panes, ({ frame }) => stageHeight(frame, width)),
  };
}

/** Renders the shots one below the other. */
export function picture(shots: readonly Shot[], theme: Theme, sizes = sizesOf(shots)): Picture {
  const pen = new Pen(palette(theme));
  const width = totalWidth(sizes.width, shots[0]?.panes.length ?? 1) + 2 * MARGIN;
  const shotHeight = MARGIN + sizes.caption + sizes.label + sizes.overview + sizes.stage + FOOTER_HEIGHT;
  const height = shots.length * shotHeight;
  const description: string[] = [];
  pen.box({ x: 0, y: 0, width, height }, 0, { fill: 'paper' });
  for (const [index, shot] of shots.entries()) {
    if (index > 0) pen.box({ x: 0, y: index * shotHeight, width, height: 1 }, 0, { fill: 'wire' });
    pen.group(translation({ x: MARGIN, y: index * shotHeight + MARGIN }), () =>
      drawShot(pen, shot, sizes, description),
    );
  }
  const [{ story, caption, panes }] = shots as [Shot];
  const size = { viewBox: `0 0 ${width} ${height}`, width, height };
  const svg = element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', ...size, role: 'img', 'font-family': font('font') },
    element('title', {}, pictureWords.title(story, panes[0]?.frame.time ?? 0, caption?.headline ?? null)),
    element('desc', {}, description.join(' ')),
    ...pen.shapes,
  );
  return { svg: svg.text, width, height };
}

/** Also appends the shot's sentences for screen readers to `description`. */
function drawShot(pen: Pen, { story, caption, panes, note = '' }: Shot, sizes: Sizes, description: string[]): void {
  const width = totalWidth(sizes.width, panes.length);
  drawHeading(pen, caption, width, CAPTION_PX);
  if (caption) description.push(caption.headline, caption.text);
  for (const [column, { frame, hasOverview, label }] of panes.entries()) {
    const at = (y: number) => translation({ x: column * (sizes.width + PANE_GAP), y: sizes.caption + y });
    pen.group(at(0), () => drawHeading(pen, label, sizes.width, LABEL_PX));
    if (label) description.push(label.headline, label.text);
    if (hasOverview) {
      pen.group(at(sizes.label), () => drawOverview(pen, frame.board, sizes.width));
      description.push(pictureWords.many(frame.board.partitionCount, frame.board.brokers.length));
    }
    pen.group(at(sizes.label + sizes.overview), () =>
      description.push(...drawStage(pen, frame, sizes.width, sizes.stage)),
    );
  }
  const y = sizes.caption + sizes.label + sizes.overview + sizes.stage + FOOTER_HEIGHT / 2;
  const foot = pictureWords.foot(truncate(story, width / 2.5, 13), panes[0]?.frame.time ?? 0);
  pen.text(foot, { x: width, y }, { anchor: 'end', size: 13 });
  pen.text(note, { x: 0, y }, { fill: 'accent', size: 14 });
}

/** Draws a headline and its text, and returns their height in px. */
function drawHeading(pen: Pen, heading: Heading | null | undefined, width: number, sizes: typeof CAPTION_PX): number {
  if (!heading) return 0;
  let y = 0;
  for (const part of ['headline', 'text'] as const) {
    const [size, bold] = [sizes[part], part === 'headline'];
    for (const text of wrapLines(heading[part], Math.min(width, 70 * size), size, { bold })) {
      pen.text(
        text,
        { x: 0, y: y + 0.67 * size },
        { size, bold, fill: bold ? 'ink' : heading.warns ? 'error' : 'quiet' },
      );
      y += 1.35 * size;
    }
  }
  return y + 0.7 * sizes.text;
}
