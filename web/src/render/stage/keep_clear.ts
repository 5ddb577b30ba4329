// When playback pauses for a story's caption, a message may cover some text. `keepClear` moves the message's element
// (its sprite) along its route to the nearest free place. Measuring the DOM is slow, so it does so only in such pauses.
// A changed element gets `data-moved`, whose value is `small` if it was shrunk, `away` if it was hidden, and otherwise
// empty.

import { captionStop } from '../../engine/timeline';
import type { Place } from '../../engine/view';
import type { Frame } from '../../scene/frame';
import type { Rect } from '../../scene/geometry';
import { freeSpace, placementPriority } from '../../scene/stage/free_space';
import type { MessageScene } from '../../scene/stage/messages';
import type { StageScene } from '../../scene/stage/scene';

/** Besides text, messages must not cover these elements. */
const OBSTACLES =
  '.st-panel .st-record, .st-fetch, .st-wait, .st-link, .st-flag, .st-span, .st-tile, .st-client > div, button';

/**
 * Whether playback is paused for a caption: where Next and Back stop, or at its beginning, where a link or an embed may
 * open.
 */
function isPausedAtCaption({ timeline, board, time, animates }: Frame): boolean {
  const isHere = (mark: Place) => mark.position === board.position && mark.time === Math.round(time);
  return !animates && timeline.captions.some((caption) => isHere(caption) || isHere(captionStop(caption)));
}

export function keepClear(stage: HTMLElement, scene: StageScene, frame: Frame): void {
  for (const moved of stage.querySelectorAll<HTMLElement>('[data-moved]')) {
    delete moved.dataset.moved;
    moved.style.transform = '';
  }
  if (scene.messages.length === 0 || !isPausedAtCaption(frame)) return;

  const origin = stage.getBoundingClientRect();
  // The embedding page may scale the stage.
  const scale = origin.width / stage.offsetWidth;
  const toStageRect = ({ x, y, width, height }: DOMRect): Rect => ({
    x: (x - origin.x) / scale,
    y: (y - origin.y) / scale,
    width: width / scale,
    height: height / scale,
  });
  const measure = (element: Element) => toStageRect(element.getBoundingClientRect());
  const occupied = [...stage.querySelectorAll(OBSTACLES)].map(measure).concat(textBoxes(stage).map(toStageRect));
  const space = freeSpace(scene, occupied);
  const sprites = [...stage.querySelectorAll<HTMLElement & { scene: MessageScene }>('.st-mover')];
  const trails = stage.querySelectorAll('.st-trail');
  for (const sprite of sprites.sort((a, b) => placementPriority(b.scene) - placementPriority(a.scene))) {
    const [body, label] = [...sprite.children] as [Element, HTMLElement?];
    let from = measure(body);
    const shrink = () => {
      sprite.dataset.moved = 'small';
      from = measure(body);
      return from;
    };
    const to = space.placeMessage(sprite.scene, from, shrink);
    move(sprite, from, to);
    const labelBox = to && label && measure(label);
    if (labelBox) move(label, labelBox, space.placeLabel(labelBox, to));
    const trail = trails[scene.messages.indexOf(sprite.scene)];
    if (getComputedStyle(sprite).visibility === 'hidden') trail?.setAttribute('data-moved', 'away');
  }
}

/** Moves an element, or hides it if `to` is undefined. Each move forces a browser layout. */
function move(element: HTMLElement, from: Rect, to: Rect | undefined): void {
  if (to === from) return;
  element.dataset.moved = to ? (element.dataset.moved ?? '') : 'away';
  if (to) element.style.transform = `translate(${to.x - from.x}px, ${to.y - from.y}px)`;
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
