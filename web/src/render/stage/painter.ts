// Draws shapes as DOM nodes. A shape takes over the node of the one that had its part and key in the last picture, and
// only what differs is written. Nothing here reads the layout.
//
// Most of a seek is the browser's style, layout and paint. `left` and `top` in place of `translate` make it 1.15 times
// as slow. Containment, `will-change`, and doing without flexbox, rounded corners or kerning make no difference.

import type { Point } from '../../scene/geometry';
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
    `.st-shapes{--data:var(--hw-accent);line-height:${LINE_HEIGHT}}`,
    ...Object.entries<Look>(boxLooks).map(boxRule),
    ...Object.entries<Look>(pathLooks).map(pathRule),
    ...Object.entries(cornerRadii).map(([name, ems]) => `.corners-${name}{border-radius:calc(var(--em)*${ems}px)}`),
    ...Array.from({ length: EPOCH_COLOUR_COUNT }, (_, index) => `.data-${index}{--data:var(--hw-epoch-${index})}`),
  ].join('');

type Values = Record<string, string | undefined>;
type Node = (HTMLElement | SVGElement) & { interaction?: Interaction };

/** A node, and what was last written to it. */
interface Painted {
  node: Node;
  attributes: Values;
  style: Values;
  text: string;
  children: Map<string, Painted>;
}

function createPainted(tag: string): Painted {
  const node = tag === 'svg' || tag === 'path' ? document.createElementNS(SVG, tag) : document.createElement(tag);
  return { node, attributes: {}, style: {}, text: '', children: new Map() };
}

function writeChanges(before: Values, after: Values, write: (name: string, value: string | undefined) => void): void {
  for (const name in after) if (after[name] !== before[name]) write(name, after[name]);
  for (const name in before) if (!(name in after)) write(name, undefined);
}

function update(painted: Painted, attributes: Values, interaction: Interaction | undefined): void {
  const { node } = painted;
  writeChanges(painted.attributes, attributes, (name, value) =>
    value === undefined ? node.removeAttribute(name) : node.setAttribute(name, value),
  );
  painted.attributes = attributes;
  if (interaction) node.interaction = interaction;
  else if (node.interaction) delete node.interaction;
}

/** Gives each item a child node, in order. Nodes that stay are moved only if their order changes. */
function reconcile<Item>(
  parent: Painted,
  items: readonly Item[],
  identify: (item: Item) => [tag: string, kind: string, key?: unknown],
  draw: (painted: Painted, item: Item) => void,
): void {
  const counts = new Map<string, number>();
  const children = new Map<string, Painted>();
  for (const item of items) {
    const [tag, kind, key = ''] = identify(item);
    const name = `${tag} ${kind} ${key}`;
    const id = `${name} ${counts.get(name) ?? 0}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
    const painted = parent.children.get(id) ?? createPainted(tag);
    children.set(id, painted);
    draw(painted, item);
  }
  for (const [id, { node }] of parent.children) if (!children.has(id)) node.remove();
  let next = parent.node.firstChild;
  for (const { node } of children.values()) {
    if (node === next) next = node.nextSibling;
    else parent.node.insertBefore(node, next);
  }
  parent.children = children;
}

function tagOf({ paths, isButton }: Shape): string {
  if (paths) return 'svg';
  return isButton ? 'button' : 'div';
}

const drawPath = (painted: Painted, { d, look, interaction }: Path) =>
  update(painted, { class: `path-${look}`, d }, interaction);

function drawShape(painted: Painted, shape: Shape, origin: Point): void {
  const { part, rect, look, corners, epoch, rotation, text = '', fontSize, align, paths, children, isButton } = shape;
  let className = `st-${part}`;
  if (look) className += ` look-${look}`;
  if (corners) className += ` corners-${corners}`;
  if (typeof epoch === 'number') className += ` data-${Math.max(0, epoch) % EPOCH_COLOUR_COUNT}`;
  if (text !== '') className += ` align-${align ?? 'start'}`;
  const attributes: Values = { class: className, type: isButton ? 'button' : undefined };
  if (paths && !shape.attributes) attributes['aria-hidden'] = 'true';
  for (const [name, value] of Object.entries(shape.attributes ?? {}))
    if (value !== false && value !== null && value !== undefined) attributes[name] = value === true ? '' : `${value}`;
  update(painted, attributes, shape.interaction);

  const { node } = painted;
  const style = {
    translate: `${roundPx(rect.x - origin.x)}px ${roundPx(rect.y - origin.y)}px`,
    width: `${roundPx(Math.max(0, rect.width))}px`,
    height: `${roundPx(Math.max(0, rect.height))}px`,
    'font-size': fontSize === undefined ? undefined : `${roundPx(fontSize)}px`,
    rotate: rotation ? `${rotation}deg` : undefined,
  };
  writeChanges(painted.style, style, (name, value) => node.style.setProperty(name, value ?? null));
  painted.style = style;
  if (text !== painted.text) node.textContent = text;
  painted.text = text;
  if (paths) reconcile(painted, paths, () => ['path', ''], drawPath);
  else if (children) drawShapes(painted, children, rect);
}

function drawShapes(parent: Painted, shapes: readonly Shape[], origin: Point): void {
  reconcile(
    parent,
    shapes,
    (shape) => [tagOf(shape), shape.part, shape.key],
    (painted, shape) => drawShape(painted, shape, origin),
  );
}

/** Returns a function that makes `container` show these shapes. The container needs the class `st-shapes`. */
export function painterOf(container: HTMLElement): (shapes: readonly Shape[]) => void {
  const root: Painted = { node: container, attributes: {}, style: {}, text: '', children: new Map() };
  return (shapes) => drawShapes(root, shapes, { x: 0, y: 0 });
}
