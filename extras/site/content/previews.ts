// The pictures that a chat shows for a link: a story's stage at its key moment, below the site's name. They have no
// sentence, because the page's title stands beside them in the reader's language. Lengths are in px.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { initWasm } from '@resvg/resvg-wasm';
import catalogue from '../../../crates/scenario/stories.json';
import { Rasteriser } from '../../../web/cli/rasteriser';
import { element } from '../../../web/features/share/picture/markup';
import { Pen } from '../../../web/features/share/picture/pen';
import { drawStage, stageHeight, stageWidth } from '../../../web/features/share/picture/stage';
import { captionStop } from '../../../web/src/engine/timeline';
import type { Frame } from '../../../web/src/scene/frame';
import { engine, withRun } from './play';

const SIZE = { width: 1200, height: 630 };
const STAGE = { x: 40, y: 100, width: 1120, height: 500 };
const LOGO = 'M3 16q2.5-3 5 0t5 0M14 20V4l6 3-6 3';
const FONTS = ['DejaVuSans', 'DejaVuSans-Bold'].map((name) => `node_modules/dejavu-fonts-ttf/ttf/${name}.ttf`);

function previewSvg(frame: Frame): string {
  const pen = new Pen('light');
  pen.box({ x: 0, y: 0, ...SIZE }, 'square', { fill: 'paper' });
  pen.group('translate(40 30) scale(1.8)', () => {
    pen.box({ x: 0, y: 0, width: 24, height: 24 }, 'chip', { fill: 'accent' });
    pen.path(LOGO, { stroke: 'on-accent', strokeWidth: 2 }, { 'stroke-linecap': 'round', 'stroke-linejoin': 'round' });
  });
  pen.text('Highwater', { x: 98, y: 52 }, { size: 32, bold: true, colour: 'ink' });
  const width = stageWidth(frame);
  const height = stageHeight(frame, width);
  const scale = Math.min(STAGE.width / width, STAGE.height / height);
  const x = STAGE.x + (STAGE.width - scale * width) / 2;
  const y = STAGE.y + (STAGE.height - scale * height) / 2;
  pen.group(`translate(${x} ${y}) scale(${scale})`, () => drawStage(pen, frame, width, height));
  return element('svg', { xmlns: 'http://www.w3.org/2000/svg', ...SIZE }, ...pen.shapes).markup;
}

export async function writePreviews(folder: string): Promise<void> {
  await initWasm(readFileSync('node_modules/@resvg/resvg-wasm/index_bg.wasm'));
  const rasteriser = new Rasteriser(FONTS);
  for (const { name, moment } of catalogue.flatMap(({ stories }) => stories)) {
    const svg = withRun(engine.storyText(name), ({ timeline }, frameAt) => {
      const caption = timeline.captions.find(({ id }) => id === moment);
      return previewSvg(frameAt(caption ? captionStop(caption) : timeline.end));
    });
    writeFileSync(join(folder, `${name}.png`), rasteriser.render(svg, 1, 'png'));
  }
}
