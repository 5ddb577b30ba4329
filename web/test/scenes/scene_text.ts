// A scene as text, for reading in a diff. Each line is a shape: its part, its place and size in px, its look and its
// words. Children are indented, and placed relative to their parent, so that moving a group changes one line.
// A row of shapes that differ only in their words, such as a log's cells, is one line too.

import type { Path, Shape } from '../../src/scene/shape';

const lookOf = ({ look, epoch }: Shape | Path) => [look, epoch == null ? '' : `epoch ${epoch}`].join(' ').trim();
const wordsOf = ({ text }: Shape) => (text ? JSON.stringify(text) : '');

/** Whether `next` continues a row of like shapes at the same distance. */
function continues(row: readonly Shape[], next: Shape): boolean {
  const [first, second = next] = row;
  const kindOf = (shape: Shape) => {
    const { y, width, height } = shape.rect;
    return [shape.part, lookOf(shape), ...[y, width, height].map(Math.round)].join();
  };
  if (first === undefined || kindOf(first) !== kindOf(next)) return false;
  const hasParts = [first, next].some(({ children, paths }) => children?.length || paths?.length);
  return !hasParts && Math.abs(first.rect.x + row.length * (second.rect.x - first.rect.x) - next.rect.x) < 0.5;
}

function rowsOf(shapes: readonly Shape[]): Shape[][] {
  const rows: Shape[][] = [];
  for (const shape of shapes) {
    const last = rows.at(-1);
    if (last && continues(last, shape)) last.push(shape);
    else rows.push([shape]);
  }
  return rows;
}

function pathLine(path: Path): string {
  const rounded = path.d.replace(/-?\d*\.\d+(e-\d+)?/g, (number) => String(Math.round(Number(number))));
  return `${lookOf(path)} ${rounded}`;
}

/** Leaves out what draws nothing: groups that only hold other shapes, and the areas that take a click. */
export function sceneLines(shapes: readonly Shape[], origin = { x: 0, y: 0 }): string[] {
  return rowsOf(shapes).flatMap((row) => {
    const [first, second] = row as [Shape, ...Shape[]];
    const { rect, children = [] } = first;
    const paths = first.paths?.filter(({ look }) => look !== 'target') ?? [];
    if (first.part === 'layer') return sceneLines(children, origin);
    // The outline of a symbol says little to a reader, unlike the way of an arrow.
    const [arrows, symbols] = first.part === 'lines' ? [paths, []] : [[], paths];
    const inner = [...arrows.map(pathLine), ...sceneLines(children, rect)];
    const looks = [first, ...symbols].map(lookOf).filter(Boolean);
    if (looks.length === 0 && inner.length === 0) return [];
    const [x, y, width, height] = [rect.x - origin.x, rect.y - origin.y, rect.width, rect.height].map(Math.round);
    const repeats = second ? `(${row.length}, every ${Math.round(second.rect.x - rect.x)})` : '';
    const line = [first.part, `${x},${y} ${width}×${height}`, repeats, ...looks, ...row.map(wordsOf)];
    return [line.filter(Boolean).join(' '), ...inner.map((text) => `  ${text}`)];
  });
}
