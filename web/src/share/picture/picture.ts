// The moment on screen as a picture that stands alone: an SVG of the stage and the overview, its caption, and all of it in
// words for who cannot see it. No style sheet, no script, no id, nothing fetched.

import type { Caption } from '../../engine/view';
import type { Frame } from '../../scene/frame';
import { round } from '../../scene/route';
import type { StageScene } from '../../scene/stage/scene';
import { boardText } from '../../text/board';
import { pictureWords } from '../../text/share';
import { element, type Markup } from './markup';
import { overviewDrawing } from './overview';
import { font, palette, type Theme } from './palette';
import { stageDrawing } from './stage';
import { lines, textElement, type Word } from './words';

export interface Moment {
  frame: Frame;
  caption: Pick<Caption, 'headline' | 'text'> | null;
  /** `The life of a batch` */
  story: string;
}

const margin = 20;
const em = 13;

export function picture({ frame, caption, story }: Moment, theme: Theme, withOverview = false): string {
  const { board } = frame;
  const colour = palette(theme);
  const stage = stageDrawing(frame, colour, withOverview);
  const head = heading(caption, stage.width);
  const overview = withOverview ? overviewDrawing(board, stage.width, colour) : null;
  const stageTop = head.height + (overview === null ? 0 : overview.height + em);
  const width = stage.width + 2 * margin;
  const height = Math.ceil(stageTop + stage.height + 2 * em + margin / 2);
  const placed = (top: number, shapes: Markup[]) =>
    element('g', { transform: `translate(${margin} ${round(top)})` }, ...shapes);
  const foot: Word = {
    ...{ x: width - margin, y: height - em, anchor: 'end', fill: 'quiet', size: 0.85 * em },
    text: pictureWords.foot(story, frame.time),
  };
  const said = [
    ...(caption === null ? [] : [`${caption.headline} ${caption.text}`]),
    ...(withOverview ? [pictureWords.many(board.partitionCount, board.brokers.length)] : []),
    ...saidOf(stage.scene),
  ];
  const drawing = [
    element('rect', { width, height, fill: colour('paper') }),
    ...(overview === null ? [] : [placed(head.height, overview.shapes)]),
    placed(stageTop, stage.shapes),
    ...[...head.words, foot].map((word) => textElement(word, colour)),
  ];
  return element(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      viewBox: `0 0 ${width} ${height}`,
      width,
      height,
      role: 'img',
      'font-family': font('font'),
      'font-size': em,
    },
    element('title', {}, pictureWords.title(story, frame.time, caption?.headline ?? null)),
    element('desc', {}, said.join(' ')),
    ...drawing,
  ).text;
}

function heading(caption: Moment['caption'], width: number): { words: Word[]; height: number } {
  if (caption === null) return { words: [], height: margin };
  const words: Word[] = [];
  let y = margin;
  const say = (text: string, size: number, fill: string, bold: boolean): void => {
    y += 0.7 * size;
    words.push({ x: margin, y, text, size, fill, bold });
    y += 0.7 * size;
  };
  const [large, small] = [1.45 * em, 1.05 * em];
  for (const line of lines(caption.headline, width, large, { bold: true })) say(line, large, 'ink', true);
  y += 0.2 * em;
  for (const line of lines(caption.text, Math.min(width, 46 * em), small)) say(line, small, 'quiet', false);
  return { words, height: y + 1.5 * em };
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
