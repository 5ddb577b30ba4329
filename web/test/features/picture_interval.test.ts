// Tests pictures of runs of the real engine. A camera turns a moment of a run into a shot, the data from which one
// picture is drawn. A storyboard has a shot for each caption of an interval, and an animation has a shot for each
// frame. A shot has one pane (a run at one moment), or two in a comparison.

import { GifReader } from 'omggif';
import { describe, expect, it } from 'vitest';
import { RunCamera } from '../../features/share/picture/camera';
import { captureAnimation, captureStoryboard, FRAME_MS, LAST_FRAME_MS } from '../../features/share/picture/interval';
import { hexColour, rgbOf } from '../../features/share/picture/palette';
import { commonSizes, type Picture, renderPicture } from '../../features/share/picture/picture';
import { encodeGif, pngScale } from '../../features/share/picture/pixels';
import type { Engine } from '../../src/engine/engine';
import { captionStop } from '../../src/engine/timeline';
import { FREE_PLAY } from '../../src/model/playback/free_play';
import { Run } from '../../src/model/run/run';
import { englishWords } from '../../src/text/words';
// @ts-expect-error: a script without types.
import { startEngine } from '../fixtures/engine_in_node.mjs';
import { parseXml, type XmlElement } from '../fixtures/xml';

await englishWords.loadMessages();
const engine: Engine = startEngine();

const cameraOf = (text: string, userActs = '') => new RunCamera(engine, new Run(engine, text, userActs), 'A story');
/** `endOfPlay` is where the page's playback ends, before any idle time at the end of the run. */
const wholeRun = (camera: RunCamera) => ({ from: camera.run.timeline.begin, to: camera.endOfPlay });
const textsOf = (element: XmlElement): string[] =>
  element.name === 'text' ? [element.text] : element.children.flatMap(textsOf);
/** A story with the captions "Step 0.", "Step 1." and so on, one second apart. */
const storyWithCaptions = (count: number) =>
  'cluster brokers=1\ntopic t assignment=1\nbegin\n' +
  `${Array.from({ length: count }, (_, n) => `say s${n} "Step ${n}." "Text."\nrun 1s\n`).join('')}`;

it('draws every story where its last caption stops, with the whole text of that caption', () => {
  for (const { name } of engine.stories()) {
    const camera = cameraOf(engine.storyText(name));
    const caption = camera.run.timeline.captions.at(-1);
    if (caption === undefined) continue;
    // `captionStop` is where playback stops for the caption, so that what it describes is visible.
    const { svg } = renderPicture(englishWords, [camera.shot(captionStop(caption))], 'dark');
    // The pattern's last alternative matches a rectangle with a negative height.
    expect(svg, name).not.toMatch(/NaN|Infinity|undefined|="-[\d.]+" rx/);
    expect(textsOf(parseXml(svg)).join(' '), name).toContain(`${caption.headline} ${caption.text}`);
    camera.run.free();
  }
});

it('draws a controller that is not running', () => {
  const camera = cameraOf('cluster brokers=1\ntopic t assignment=1\nbegin\npause c1\nrun 1s');
  const { svg } = renderPicture(englishWords, [camera.shot(camera.run.timeline.end)], 'light');
  expect(svg).not.toContain('NaN');
  expect(textsOf(parseXml(svg)).join(' ')).toContain('controller paused');
});

describe('a storyboard', () => {
  it('has one picture for each caption, and rejects more than twelve', () => {
    const few = cameraOf(storyWithCaptions(3));
    const many = cameraOf(storyWithCaptions(13));
    const headlines = captureStoryboard(englishWords, few, wholeRun(few)).map(({ caption }) => caption?.headline);
    expect(headlines).toEqual(['Step 0.', 'Step 1.', 'Step 2.']);
    expect(() => captureStoryboard(englishWords, many, wholeRun(many))).toThrow(/at most 12 captions/);
  });

  it('of free play narrates what follows an act, and draws its three producers (one per acks value) as one', () => {
    // The user's acts: crash the leader, broker 1, 50 ms into the run, and wait until another broker has taken over.
    const camera = cameraOf(FREE_PLAY, 'run to 50000us\ncrash b1\nrun 12s');
    const texts = textsOf(
      parseXml(renderPicture(englishWords, captureStoryboard(englishWords, camera, wholeRun(camera)), 'light').svg),
    );
    expect(texts).toContain('Broker 2 now leads orders-0.');
    expect(new Set(texts.filter((text) => text.startsWith('producer')))).toEqual(new Set(['producer']));
  });
});

describe('an animation', () => {
  it('runs forwards from its first position to its last, and says where it shortens a wait', () => {
    const camera = cameraOf(engine.storyText('replication_factor_one'));
    const { from, to } = wholeRun(camera);
    const speed = 4;
    const { count, shotAt } = captureAnimation(englishWords, camera, { from, to }, speed);
    const shots = Array.from({ length: count }, (_, index) => shotAt(index));
    const positions = shots.map(({ panes }) => panes[0]?.frame.board.position ?? -1);
    expect(positions).toEqual(positions.toSorted((a, b) => a - b));
    expect([positions[0], positions.at(-1)]).toEqual([from.position, to.position]);
    const headlines = new Set(shots.map(({ caption }) => caption?.headline));
    for (const { headline } of camera.run.timeline.captions) expect(headlines).toContain(headline);
    expect(shots.some(({ note }) => note?.startsWith('skipped ahead'))).toBe(true);
  });

  it('is rejected if longer than a minute, unless it is played faster', () => {
    const camera = cameraOf(storyWithCaptions(30));
    const captureAtSpeed = (speed: number) => captureAnimation(englishWords, camera, wholeRun(camera), speed);
    expect(() => captureAtSpeed(1)).toThrow(/the limit is 60 s/);
    expect(captureAtSpeed(4).seconds).toBeLessThan(60);
  });

  it('decodes to the pixels that were drawn, and lasts as long as its frames', async () => {
    const camera = cameraOf(storyWithCaptions(2));
    const speed = 8;
    const frames = captureAnimation(englishWords, camera, wholeRun(camera), speed);
    // Four opaque RGBA colours of the picture's palette. The last two are mixes: the water, and a record at risk.
    const [paper = [], ...pixelColours] = ['paper', 'card', 'water 11% card', 'at-risk'].map((name) => [
      ...rgbOf(hexColour(name, 'light')),
      255,
    ]);
    const drawnFrames: Uint8Array[] = [];
    // A fake rasteriser: each frame has the paper's colour, and one pixel that moves and changes its colour.
    const rasterise = async ({ width, height }: Picture) => {
      const rgba = new Uint8Array(4 * width * height);
      const [paperAsUint32 = 0] = new Uint32Array(Uint8Array.from(paper).buffer);
      new Uint32Array(rgba.buffer).fill(paperAsUint32);
      rgba.set(pixelColours[drawnFrames.length % pixelColours.length] ?? [], 4 * drawnFrames.length);
      drawnFrames.push(rgba);
      return rgba;
    };
    const reader = new GifReader(
      await encodeGif(englishWords, frames, { theme: 'light', width: 600, rasterise, onProgress: () => {} }),
    );
    expect(reader.numFrames()).toBe(drawnFrames.length);
    expect(drawnFrames.length).toBeGreaterThan(3);
    expect(drawnFrames.length, 'identical frames are merged').toBeLessThan(frames.count);
    const screen = new Uint8Array(4 * reader.width * reader.height);
    let milliseconds = 0;
    for (const [index, expected] of drawnFrames.entries()) {
      reader.decodeAndBlitFrameRGBA(index, screen);
      expect(screen.every((value, at) => value === expected[at])).toBe(true);
      // A GIF counts delays in hundredths of a second.
      milliseconds += 10 * reader.frameInfo(index).delay;
    }
    expect(milliseconds).toBe(frames.count * FRAME_MS + LAST_FRAME_MS);
    // 0 means that it loops for ever.
    expect(reader.loopCount()).toBe(0);
  });

  it('keeps one size while captions grow', () => {
    const camera = cameraOf(`${storyWithCaptions(1)}say long "${'A long headline. '.repeat(9)}" "Text."\nrun 1s`);
    const shots = captureStoryboard(englishWords, camera, wholeRun(camera));
    const distinctHeights = (sizes?: ReturnType<typeof commonSizes>) =>
      new Set(shots.map((shot) => renderPicture(englishWords, [shot], 'light', sizes).height));
    expect(distinctHeights().size).toBe(2);
    expect(distinctHeights(commonSizes(shots)).size).toBe(1);
  });
});

it('doubles a PNG if that stays within 16 million pixels, and rejects one that exceeds them undoubled', () => {
  const scale = (height: number) => pngScale(englishWords, { svg: '', width: 1000, height });
  expect([scale(4000), scale(4001), scale(16_000)]).toEqual([2, 1, 1]);
  expect(() => scale(16_001)).toThrow(/the limit is 16 million/);
});
