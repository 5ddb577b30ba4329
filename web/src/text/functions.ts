// The functions that messages can call, as messages/en/format.ftl describes them. The engine's sentences and the page's
// labels share them.

import { isolated } from './names.ts';
import { durationParts, formatSeconds, sentenceCase } from './quantity.ts';

type Items = readonly (number | string)[];
type Names = string | readonly string[];

/** Undefined for a client. */
function nounOf(name: string): 'broker' | 'controller' | undefined {
  if (!/^[bc]\d+$/.test(name)) return undefined;
  return name.startsWith('b') ? 'broker' : 'controller';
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

  /**
   * Turns `b1` into "broker 1", also in a list, where processes of a single kind share their noun: "brokers 1 and 2".
   * `styleFirst` may capitalise the first word; a client's name never changes.
   */
  function nodeNames(nodes: Names, styleFirst: (text: string) => string): string {
    const names = [nodes].flat().map(String);
    const first = nounOf(names[0] ?? '');
    const fullName = (name: string) => {
      const noun = nounOf(name);
      return noun === undefined ? shownName(name) : format(`format-${noun}`, { id: name.slice(1) });
    };
    if (first === undefined) return joinWithAnd(names.map(fullName));
    return styleFirst(
      names.length > 1 && names.every((name) => nounOf(name) === first)
        ? format(`format-${first}s`, { ids: joinWithAnd(names.map((name) => name.slice(1))) })
        : joinWithAnd(names.map(fullName)),
    );
  }

  /** A name with a space is no client's, but a phrase such as "Rack a". */
  function subject(nodes: Names): string {
    const names = [nodes].flat();
    if (names.some((name) => nounOf(name) !== undefined || name.includes(' '))) return nodeNames(names, sentenceCase);
    return format('format-clients', { names: joinWithAnd(names.map((name) => shownName(name))), count: names.length });
  }

  return {
    DURATION(micros: number) {
      const { unit, ...args } = durationParts(micros);
      return format(`format-${unit}`, args);
    },
    CLOCK: formatSeconds,
    OFFSETS: (first: number, count: number) => format('format-offsets', { first, count, last: first + count - 1 }),
    NODE: (nodes: Names) => nodeNames(nodes, (name) => name),
    CAPITAL_NODE: (nodes: Names) => nodeNames(nodes, sentenceCase),
    SUBJECT: subject,
    SPELLED: (count: number) => format('format-spelled', { count }),
    CAPITALIZE: (text: string) => sentenceCase(text),
    IDENTIFIER: (name: string) => name.replace(/^_+/, ''),
    COUNT: (items: Items) => items.length,
    AND: joinWithAnd,
    JOIN: (items: Items, { separator }: { separator: string }) => items.join(separator),
  };
}
