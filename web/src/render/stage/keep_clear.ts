// When a story step stops, a message may happen to cover a text. This moves it along its route to the nearest free place. It
// measures the DOM, which is slow, so it runs only at such stops.

import { stopOf } from '../../engine/timeline';
import type { Mark } from '../../engine/view';
import type { Frame } from '../../scene/frame';
import { middle, type Point, type Rect } from '../../scene/geometry';
import { pointAlong } from '../../scene/route';
import type { StageScene } from '../../scene/stage/scene';
import type { FocusTargets } from '../focus_targets';

/** Besides text, messages must not cover these elements. */
const OBSTACLES = '.st-panel .st-record, .st-fetch, .st-wait, .st-link, button';
/** The number of candidate places along a route. */
const PLACES = 60;
/** px between a message and its label. */
const GAP = 4;

const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** Next and Back lead to a caption's stop; a link or `at` leads to its beginning. */
function isAtStop({ timeline, board, time, animates }: Frame): boolean {
  const isHere = (mark: Mark) => mark.position === board.position && mark.time === Math.round(time);
  return !animates && timeline.captions.some((caption) => isHere(caption) || isHere(stopOf(caption)));
}

export function keepClear(
  stage: HTMLElement,
  { messages, layout }: StageScene,
  frame: Frame,
  targets: FocusTargets,
): void {
  for (const moved of stage.querySelectorAll<HTMLElement>('[data-moved]')) {
    delete moved.dataset.moved;
    moved.style.transform = '';
  }
  if (messages.length === 0 || !isAtStop(frame)) return;

  const origin = stage.getBoundingClientRect();
  // The host page may scale the stage.
  const scale = origin.width / stage.offsetWidth;
  const onStage = ({ x, y, width, height }: DOMRect): Rect => ({
    x: (x - origin.x) / scale,
    y: (y - origin.y) / scale,
    width: width / scale,
    height: height / scale,
  });
  const measure = (element: Element) => onStage(element.getBoundingClientRect());
  const occupied = [...stage.querySelectorAll(OBSTACLES)].map(measure).concat(textBoxes(stage).map(onStage));
  const isFree = (rect: Rect) =>
    rect.x >= 0 &&
    rect.y >= 0 &&
    rect.x + rect.width <= layout.width &&
    rect.y + rect.height <= layout.height &&
    !occupied.some((other) => overlap(rect, other));
  /**
   * Moves an element to the first of `places` at which its `box` is free, or hides it if there is none. Each move forces a
   * browser layout.
   */
  const move = (element: HTMLElement, box: Rect, places: () => Point[]): Rect | undefined => {
    if (isFree(box)) {
      occupied.push(box);
      return box;
    }
    const boxAt = ({ x, y }: Point): Rect => ({
      x: x - box.width / 2,
      y: y - box.height / 2,
      width: box.width,
      height: box.height,
    });
    const free = places().map(boxAt).find(isFree);
    element.dataset.moved = free === undefined ? 'away' : (element.dataset.moved ?? '');
    if (free === undefined) return undefined;
    element.style.transform = `translate(${free.x - box.x}px, ${free.y - box.y}px)`;
    occupied.push(free);
    return free;
  };

  // Records and errors matter most, so they are placed first.
  const weight = ({ recordLabels, glyph }: (typeof messages)[number]) =>
    Number(recordLabels.length > 0 || glyph === 'error');
  for (const { key, route, recordLabels } of messages.toSorted((a, b) => weight(b) - weight(a))) {
    const element = targets.byKey.get(`way|${key}`);
    const [body, label] = element?.children ?? [];
    if (element === undefined || body === undefined) continue;
    const whole = measure(body);
    const here = middle(whole);
    const distance = ({ x, y }: Point) => Math.hypot(x - here.x, y - here.y);
    const places = () => {
      const onRoute = Array.from({ length: PLACES + 1 }, (_, i): Point => pointAlong(route, i / PLACES));
      return [here, ...onRoute.sort((a, b) => distance(a) - distance(b))];
    };
    // Full-size records far from their true position would look like a second log, so they are shrunk instead.
    const isNear = (place: Point) => recordLabels.length === 0 || distance(place) < 1.5 * layout.em;
    let box = move(element, whole, () => places().filter(isNear));
    if (box === undefined) {
      element.dataset.moved = 'small';
      box = move(element, measure(body), () => withNeighbours(places(), layout.em));
    }
    if (box === undefined || !(label instanceof HTMLElement)) continue;
    const [words, { x, y }] = [measure(label), middle(box)];
    const [across, down] = [(box.width + words.width) / 2 + GAP, (box.height + words.height) / 2];
    const sides = [0, -down, down].flatMap((dy) => [across, -across, 0].map((dx) => ({ x: x + dx, y: y + dy })));
    move(label, words, () => sides);
  }
}

/** The places, and then those up to two `em` beside them, the nearest first. */
function withNeighbours(places: Point[], em: number): Point[] {
  const beside = [0.5, -0.5, 1, -1, 2, -2].flatMap((side) =>
    places.flatMap(({ x, y }) => [
      { x: x + side * em, y },
      { x, y: y + side * em },
    ]),
  );
  return [...places, ...beside];
}

/** The bounding boxes of all visible text outside messages. */
function textBoxes(stage: HTMLElement): DOMRect[] {
  const boxes: DOMRect[] = [];
  const range = document.createRange();
  for (const walker = document.createTreeWalker(stage, NodeFilter.SHOW_TEXT); walker.nextNode(); ) {
    const node = walker.currentNode;
    if (node.nodeValue?.trim() === '' || node.parentElement?.closest('.st-mover, .unseen')) continue;
    range.selectNode(node);
    boxes.push(...range.getClientRects());
  }
  return boxes;
}
