// The functions that messages can call, as messages/en/format.ftl describes them. The engine's sentences and the page's
// labels share them.

import { isolated } from './names.ts';
import { durationParts, formatSeconds, sentenceCase } from './quantity.ts';

type Items = readonly (number | string)[];
type Names = string | readonly string[];

/** A name with a space is no process's, but a phrase such as "rack a". */
function kindOf(name: string): 'broker' | 'controller' | 'client' | 'phrase' {
  if (/^[bc]\d+$/.test(name)) return name.startsWith('b') ? 'broker' : 'controller';
  return name.includes(' ') ? 'phrase' : 'client';
}

/** `format` gives the text of a message of format.ftl, and `shownName` what a client is called. */
export function messageFunctions(
  format: (id: string, args: Record<string, number | string>) => string,
  shownName = isolated,
) {
  function joinWithAnd(items: Items): string {
    if (items.length < 2) return items.join('');
    return format('format-and', { others: items.slice(0, -1).join(', '), last: String(items.at(-1)) });
  }

  const clientsAsSubject = (names: string[]) =>
    format('format-clients', { names: joinWithAnd(names.map((name) => shownName(name))), count: names.length });

  /** Turns `b1` into "broker 1". In a list, processes of a single kind share their noun: "brokers 1 and 2". */
  function nodeNames(nodes: Names, startsSentence: boolean): string {
    const names = [nodes].flat().map(String);
    const kind = kindOf(names[0] ?? '');
    const isOneKind = names.length > 1 && names.every((name) => kindOf(name) === kind);
    const fullName = (name: string, index: number) => {
      const kind = kindOf(name);
      if (kind === 'phrase') return name;
      if (kind !== 'client') return format(`format-${kind}`, { id: name.slice(1) });
      return startsSentence && index === 0
        ? clientsAsSubject([name])
        : format('format-client', { name: shownName(name) });
    };
    if (kind === 'client' && isOneKind && startsSentence) return clientsAsSubject(names);
    if (kind === 'client' || kind === 'phrase') return joinWithAnd(names.map(fullName));
    const text = isOneKind
      ? format(`format-${kind}s`, { ids: joinWithAnd(names.map((name) => name.slice(1))) })
      : joinWithAnd(names.map(fullName));
    return startsSentence ? sentenceCase(text) : text;
  }

  return {
    DURATION(micros: number) {
      const { unit, ...args } = durationParts(micros);
      return format(`format-${unit}`, args);
    },
    CLOCK: formatSeconds,
    OFFSETS: (first: number, count: number) => format('format-offsets', { first, count, last: first + count - 1 }),
    NODE: (nodes: Names) => nodeNames(nodes, /* startsSentence */ false),
    SUBJECT: (nodes: Names) => nodeNames(nodes, /* startsSentence */ true),
    SPELLED: (count: number) => format('format-spelled', { count }),
    CAPITALIZE: (text: string) => sentenceCase(text),
    IDENTIFIER: (name: string) => name.replace(/^_+/, ''),
    COUNT: (items: Items) => items.length,
    AND: joinWithAnd,
    JOIN: (items: Items, { separator }: { separator: string }) => items.join(separator),
  };
}
