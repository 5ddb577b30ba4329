// Draws shapes as DOM nodes. A shape takes over the node of the one that had its part and key in the last picture, and
// only what differs is written. Nothing here reads the layout.
//
// Shapes are placed with `translate`, because a change of `left` or `top` needs a layout, which makes a seek about 15 %
// slower. Their styles are free to use flexbox, rounded corners and kerning, which cost no measurable time, and they
// gain nothing from containment or `will-change`.

import type { Point, Rect } from '../../scene/geometry';
import { roundPx } from '../../scene/route';
import type { Interaction, Path, Shape } from '../../scene/shape';
import { boxLooks, cornerRadii, DASHES, LINE_HEIGHT, type Look, pathLooks } from '../../tokens/looks';
import { cssColour, EPOCH_COLOUR_COUNT } from '../../tokens/tokens';

const SVG = 'http://www.w3.org/2000/svg';

function boxRule([name, { fill, stroke, strokeWidth = 1, dashed, colour, bold, struck }]: [string, Look]): string {
  const declarations = [
    fill && `background-color:${cssColour(fill)}`,
    stroke && `border:${strokeWidth}px ${dashed ? 'dashed' : 'solid'} ${cssColour(stroke)}`,
    colour && `color:${cssColour(colour)}`,
    bold && 'font-weight:700',
    struck && 'text-decoration:line-through',
  ];
  return `.look-${name}{${declarations.filter(Boolean).join(';')}}`;
}

function pathRule([name, { fill, stroke, strokeWidth = 1, dashed }]: [string, Look]): string {
  const outline = stroke ? `stroke:${cssColour(stroke)};stroke-width:${strokeWidth}` : '';
  const dashes = dashed ? `stroke-dasharray:${DASHES};` : '';
  return `.path-${name}{fill:${fill ? cssColour(fill) : 'none'};${dashes}${outline}}`;
}

/** The style sheet that gives shapes their looks. */
export const looksStyle = (): string =>
  [
    `.st-shapes{line-height:${LINE_HEIGHT}}`,
    ...Object.entries<Look>(boxLooks).map(boxRule),
    ...Object.entries<Look>(pathLooks).map(pathRule),
    ...Object.entries(cornerRadii).map(([name, ems]) => `.corners-${name}{border-radius:calc(var(--em)*${ems}px)}`),
    ...Array.from({ length: EPOCH_COLOUR_COUNT }, (_, index) => `.data-${index}{--own:var(--own-epoch-${index})}`),
  ].join('');

type Attributes = NonNullable<Shape['attributes']>;
type Node = (HTMLElement | SVGElement) & { interaction?: Interaction };

/** A path's node, and the path that it shows. */
interface PaintedPath {
  node: Node;
  path?: Path;
}

/** A shape's node, and what was last written to it. The scene's own objects are kept, since nothing changes them. */
interface Painted {
  node: Node;
  shape: Shape;
  className: string;
  /** Rounded, and from the parent's corner. */
  box: Rect;
  children: Painted[];
  paths: PaintedPath[];
}

const UNKNOWN_BOX: Rect = { x: Number.NaN, y: Number.NaN, width: Number.NaN, height: Number.NaN };
const NO_ATTRIBUTES: Attributes = {};
const HIDDEN: Attributes = { 'aria-hidden': 'true' };
const BLANK: Shape = { part: '', rect: UNKNOWN_BOX };

function blankPainted(node: Node): Painted {
  return { node, shape: BLANK, className: '', box: UNKNOWN_BOX, children: [], paths: [] };
}

function tagOf({ paths, isButton }: Shape): string {
  if (paths) return 'svg';
  return isButton ? 'button' : 'div';
}

function createNode(shape: Shape): Node {
  const node = shape.paths ? document.createElementNS(SVG, 'svg') : document.createElement(tagOf(shape));
  if (shape.isButton) node.setAttribute('type', 'button');
  return node;
}

function setInteraction(node: Node, interaction: Interaction | undefined): void {
  if (interaction) node.interaction = interaction;
  else if (node.interaction) delete node.interaction;
}

const attributesOf = ({ attributes, paths }: Shape) => attributes ?? (paths ? HIDDEN : NO_ATTRIBUTES);

function writeAttributes(node: Node, before: Attributes, after: Attributes): void {
  if (before === after) return;
  for (const name in after) {
    const value = after[name];
    if (value === before[name]) continue;
    if (value !== false && value !== null && value !== undefined)
      node.setAttribute(name, value === true ? '' : `${value}`);
    else if (before[name] !== undefined) node.removeAttribute(name);
  }
  for (const name in before) if (!(name in after)) node.removeAttribute(name);
}

const epochClass = (epoch: Shape['epoch']) =>
  typeof epoch === 'number' ? ` data-${Math.max(0, epoch) % EPOCH_COLOUR_COUNT}` : '';

function classOf({ part, look, corners, epoch, text, align }: Shape): string {
  let className = `st-${part}`;
  if (look) className += ` look-${look}`;
  if (corners) className += ` corners-${corners}`;
  className += epochClass(epoch);
  return text ? `${className} align-${align ?? 'start'}` : className;
}

function writeBox({ node, box: before }: Painted, { x, y, width, height }: Rect): void {
  if (x !== before.x || y !== before.y) node.style.translate = `${x}px ${y}px`;
  if (width !== before.width) node.style.width = `${width}px`;
  if (height !== before.height) node.style.height = `${height}px`;
}

/** A text node that stays keeps its place in the browser's layout tree. */
function writeText(node: Node, text: string): void {
  if (text !== '' && node.firstChild instanceof Text) node.firstChild.data = text;
  else node.textContent = text;
}

function drawPaths({ node: parent, paths: painted }: Painted, paths: readonly Path[]): void {
  for (const { node } of painted.splice(paths.length)) node.remove();
  paths.forEach((path, index) => {
    const target: PaintedPath = painted[index] ?? { node: parent.appendChild(document.createElementNS(SVG, 'path')) };
    if (path.look !== target.path?.look || path.epoch !== target.path.epoch)
      target.node.setAttribute('class', `path-${path.look}${epochClass(path.epoch)}`);
    if (path.d !== target.path?.d) target.node.setAttribute('d', path.d);
    setInteraction(target.node, path.interaction);
    target.path = path;
    painted[index] = target;
  });
}

function drawShape(painted: Painted, shape: Shape, origin: Point): void {
  const { node, shape: before } = painted;
  const { rect, rotation, text = '', fontSize, paths, children } = shape;
  const className = classOf(shape);
  const box = {
    x: roundPx(rect.x - origin.x),
    y: roundPx(rect.y - origin.y),
    width: roundPx(Math.max(0, rect.width)),
    height: roundPx(Math.max(0, rect.height)),
  };
  if (className !== painted.className) node.setAttribute('class', className);
  writeAttributes(node, attributesOf(before), attributesOf(shape));
  setInteraction(node, shape.interaction);
  writeBox(painted, box);
  if (fontSize !== before.fontSize) node.style.fontSize = fontSize === undefined ? '' : `${roundPx(fontSize)}px`;
  if (rotation !== before.rotation) node.style.rotate = rotation ? `${rotation}deg` : '';
  if (text !== (before.text ?? '')) writeText(node, text);
  painted.shape = shape;
  painted.className = className;
  painted.box = box;
  if (paths) drawPaths(painted, paths);
  else if (children) drawShapes(painted, children, rect);
}

const isSameKind = (a: Shape, b: Shape | undefined) => a.part === b?.part && a.key === b.key && tagOf(a) === tagOf(b);

/** Gives each shape a child node, in order. Nodes that stay are moved only if their order changes. */
function rearrange(parent: Painted, shapes: readonly Shape[]): void {
  const unused = parent.children;
  parent.children = shapes.map((shape) => {
    const index = unused.findIndex((painted) => isSameKind(painted.shape, shape));
    return index < 0 ? blankPainted(createNode(shape)) : (unused.splice(index, 1)[0] as Painted);
  });
  for (const { node } of unused) node.remove();
  let next = parent.node.firstChild;
  for (const { node } of parent.children) {
    if (node === next) next = node.nextSibling;
    else parent.node.insertBefore(node, next);
  }
}

function drawShapes(parent: Painted, shapes: readonly Shape[], origin: Point): void {
  const isInOrder =
    parent.children.length === shapes.length &&
    parent.children.every(({ shape }, index) => isSameKind(shape, shapes[index]));
  if (!isInOrder) rearrange(parent, shapes);
  for (let index = 0; index < shapes.length; index++)
    drawShape(parent.children[index] as Painted, shapes[index] as Shape, origin);
}

/** Returns a function that makes `container` show these shapes. The container needs the class `st-shapes`. */
export function painterOf(container: HTMLElement): (shapes: readonly Shape[]) => void {
  const root = blankPainted(container);
  return (shapes) => drawShapes(root, shapes, { x: 0, y: 0 });
}
