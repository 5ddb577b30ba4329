// An interval as a Mermaid sequence diagram: messages as arrows in the order in which they ended, notes for what happened where.

import type { Note } from '../engine/explain';
import type { Board, MessageView, Travelled } from '../engine/view';
import { messageLabel } from '../scene/message';
import { withPartition } from '../text/messages';
import { clock, nodeName } from '../text/quantity';
import { shareWords } from '../text/share';
import type { Interval } from './interval';
import { plain } from './picture/markup';

/** A row of the diagram, before its participants have their short names. */
interface Row {
  position: number;
  nodes: string[];
  /** `all` is everybody, from the first to the last. */
  write: (alias: (node: string) => string, all: string) => string;
}

export function mermaid({ events, travelled, to, more }: Interval, board: Board, story: string): string {
  const rows = [...travelled.map((one) => arrow(one, to)), ...events.notes.map((one) => note(one, board))];
  const sorted = rows.toSorted((a, b) => a.position - b.position);
  const used = new Set(sorted.flatMap(({ nodes }) => nodes));
  const known = participants(board);
  const order = used.size === 0 ? known : known.filter((node) => used.has(node));
  const aliases = new Map(
    [...order, ...[...used].filter((node) => !known.includes(node))].map((node, i) => [node, `n${i}`]),
  );
  const alias = (node: string): string => aliases.get(node) ?? 'n0';
  const all = over([...aliases.values()]);
  return [
    '---',
    // A JSON string is also a valid YAML string.
    `title: ${JSON.stringify(plain(story))}`,
    '---',
    'sequenceDiagram',
    ...[...aliases].map(([node, short]) => `    participant ${short} as ${coded(nodeName(node))}`),
    ...sorted.map((row) => `    ${row.write(alias, all)}`),
    ...(more ? [`    Note over ${all}: ${coded(shareWords.more)}`] : []),
    '',
  ].join('\n');
}

/** In the page's order from left to right, with the controllers at the side. */
function participants({ producers, brokers, consumers, controllers }: Board): string[] {
  return [producers, brokers, consumers, controllers].flatMap((all) => all.map(({ node }) => node));
}

function arrow({ message, ended, lost }: Travelled, to: number): Row {
  const { from, to: receiver } = message;
  const isAnswer = message.kind.endsWith('-answer');
  const line =
    ended === null ? (isAnswer ? '--)' : '-)') : lost ? (isAnswer ? '--x' : '-x') : isAnswer ? '-->>' : '->>';
  const label = `${labelOf(message)}${ended === null ? ` (${shareWords.onTheWay})` : lost ? ` (${shareWords.lost})` : ''}`;
  return {
    position: ended ?? to + 1,
    nodes: [from, receiver],
    write: (alias) => `${alias(from)}${line}${alias(receiver)}: ${coded(label)}`,
  };
}

/** With the partition where it serves only one; several say how many. */
function labelOf(message: MessageView): string {
  const [part = null] = message.parts;
  const words = messageLabel(message, part);
  if (part === null) return words;
  return message.parts.length === 1
    ? `${words}, ${part.partition}`
    : shareWords.partitions(words, message.parts.length);
}

function note(event: Note, { controllers, brokers }: Board): Row {
  const controller = controllers.find(({ active }) => active) ?? controllers[0] ?? brokers[0];
  const nodes = event.processes ?? [controller?.node ?? ''];
  const words = wrapped(`${clock(event.time)} ${withPartition(event)}`);
  return {
    // After the arrow that caused it.
    position: event.position + 0.5,
    nodes,
    write: (alias, all) =>
      `Note over ${nodes.length === 0 ? all : over(nodes.map(alias))}: ${words.map(coded).join('<br/>')}`,
  };
}

function over(aliases: readonly string[]): string {
  const [first = 'n0'] = aliases;
  const last = aliases.at(-1) ?? first;
  return first === last ? first : `${first},${last}`;
}

function wrapped(text: string): string[] {
  const lines: string[] = [];
  for (const word of text.split(/\s+/)) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < 44) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Escapes all but plain words as Mermaid entities, so that no text can end its line or start a statement. */
function coded(text: string): string {
  return plain(text).replace(/[^\p{L}\p{N} ,.()=→–-]/gu, (letter) => `#${letter.codePointAt(0)};`);
}
