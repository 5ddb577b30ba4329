// Formats the engine's messages and the page's labels with Fluent. crates/explain/src/catalog.rs does the same for the
// command line, and both are tested against messages/examples.json. messages/en/format.ftl describes the functions.

import { FluentBundle, FluentNumber, FluentResource, FluentType, type FluentValue } from '@fluent/bundle';
import type { Arg, Message } from '../engine/explain';
import { durationParts, formatSeconds, sentenceCase } from './quantity.ts';

/** Offsets and ids are printed as Kafka prints them, without digit grouping. */
class PlainNumber extends FluentNumber {
  override toString(): string {
    return String(this.value);
  }
}

/** A list argument. It prints as `text`, and functions such as AND read its items. */
class List extends FluentType<string[]> {
  readonly #text: string;

  constructor(items: string[], text: string) {
    super(items);
    this.#text = text;
  }

  override toString(): string {
    return this.#text;
  }
}

type Pattern = Parameters<FluentBundle['formatPattern']>[0];

const numberOf = (value: FluentValue | undefined) => (value as FluentNumber).value;
const itemsOf = (value: FluentValue | undefined) => (value as List).value;

/** The function that formats any argument of the engine. */
export const createFormatter = (sources: readonly string[], locale = 'en') => createCatalog(sources, locale).textOf;

/** `sources` are Fluent files of one language. Formatting throws if a message or an argument is missing. */
export function createCatalog(sources: readonly string[], locale = 'en') {
  const bundle = new FluentBundle(locale, {
    useIsolating: false,
    // A long sentence may be wrapped in its file.
    transform: (text) => text.replaceAll('\n', ' '),
    functions: {
      DURATION([micros]) {
        const { unit, ...args } = durationParts(numberOf(micros));
        return format({ id: `format-${unit}`, args });
      },
      CLOCK: ([micros]) => formatSeconds(numberOf(micros)),
      OFFSETS(values) {
        const first = numberOf(values[0]);
        const count = numberOf(values[1]);
        return format({ id: 'format-offsets', args: { first, count, last: first + count - 1 } });
      },
      NODE: ([names]) => nodeNames(names, (name) => name),
      CAPITAL_NODE: ([names]) => nodeNames(names, sentenceCase),
      CAPITALIZE: ([text]) => sentenceCase(String(text)),
      COUNT: ([list]) => new PlainNumber(itemsOf(list).length),
      AND: ([list]) => joinWithAnd(itemsOf(list)),
      JOIN: ([list], { separator }) => itemsOf(list).join(String(separator)),
    },
  });
  for (const source of sources) bundle.addResource(new FluentResource(source));

  function joinWithAnd(items: string[]): string {
    const others = items.slice(0, -1);
    const last = items.at(-1) ?? '';
    return others.length === 0 ? last : format({ id: 'format-and', args: { others, last } });
  }

  /**
   * Turns `b1` into "broker 1", also in a list. `styleFirst` may capitalise the first name; a client's name never
   * changes.
   */
  function nodeNames(value: FluentValue | undefined, styleFirst: (name: string) => string): string {
    const names = (value instanceof List ? value.value : [String(value)]).map((name, index) => {
      const [, letter, id] = name.match(/^([bc])(\d+)$/) ?? [];
      if (id === undefined) return name;
      const fullName = format({ id: letter === 'b' ? 'format-broker' : 'format-controller', args: { id } });
      return index === 0 ? styleFirst(fullName) : fullName;
    });
    return joinWithAnd(names);
  }

  function format({ id, args = {} }: Message): string {
    const { value } = partsOf(id, args);
    if (value === null) throw new Error(`The message ${id} has only attributes.`);
    return value;
  }

  /** The texts of a message's value and of its attributes. */
  function partsOf(id: string, args: Record<string, Arg | undefined>) {
    const message = bundle.getMessage(id);
    if (message === undefined) throw new Error(`There is no message ${id}.`);
    // Only the arguments that the message reads are converted, so a label can be given a whole view.
    const values = new Proxy(args, { get: (_, name: string) => fluentValue(args[name] ?? null) });
    const textOfPattern = (pattern: Pattern) => bundle.formatPattern(pattern, values as Record<string, FluentValue>);
    const attributes: Record<string, string> = {};
    for (const [name, pattern] of Object.entries(message.attributes)) attributes[name] = textOfPattern(pattern);
    return { value: message.value === null ? null : textOfPattern(message.value), attributes };
  }

  function fluentValue(arg: Arg): FluentValue {
    if (typeof arg === 'number') return new PlainNumber(arg);
    return Array.isArray(arg) ? new List(arg.map(textOf), textOf(arg)) : textOf(arg);
  }

  /** Any argument as text: a nested message is formatted, and a list is joined with commas. */
  function textOf(arg: Arg): string {
    if (arg === null) return 'none';
    if (Array.isArray(arg)) return arg.length === 0 ? format({ id: 'format-empty-list' }) : arg.map(textOf).join(', ');
    return typeof arg === 'object' ? format(arg) : String(arg);
  }

  return { textOf, partsOf, has: (id: string) => bundle.hasMessage(id) };
}
