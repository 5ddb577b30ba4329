// Turns the console producer's input into the arguments of `produce` lines. Source: LineMessageReader.

import { quoted } from '../../text/story_line';
import { notes } from '../../text/terminal';
import { Failure, refusal } from '../command';
import { isTrue, type Settings } from './settings';

export const READER_PROPERTIES = [
  'parse.key',
  'key.separator',
  'parse.headers',
  'headers.delimiter',
  'headers.separator',
  'headers.key.separator',
  'ignore.error',
  'null.marker',
];

/** The most records that one `produce` line sends. */
const MAX_COUNT = 10_000;

/** Lines that differ only in a number that counts up, as from `seq`. They need only one story line. */
export interface Series {
  line: string;
  first: number;
  count: number;
}

const numbered = ({ line, first }: Series, n: number | string) =>
  line.replace(/\d+/g, (digits) => (digits === String(first) ? String(n) : digits));

export function inSeries(lines: readonly string[]): Series[] {
  const all: Series[] = [];
  for (const line of lines) {
    const last = all.at(-1);
    if (last !== undefined && last.count < MAX_COUNT && line === numbered(last, last.first + last.count))
      last.count += 1;
    else all.push({ line, first: Number(/\d{1,9}/.exec(line)?.[0] ?? 0), count: 1 });
  }
  return all;
}

export class LineReader {
  readonly #properties: Settings;
  #lineNumber = 1;

  constructor(properties: Settings) {
    this.#properties = properties;
  }

  /** Stories number only keys and values. */
  get canReadSeries(): boolean {
    return (
      !isTrue(this.#properties.get('parse.headers')) &&
      !/[\dn{}]/.test(this.#properties.get('key.separator') ?? '') &&
      !this.#properties.has('null.marker')
    );
  }

  read(series: Series): string {
    const { line, first, count } = series;
    if (line.includes('{n}')) throw refusal(notes.notModelled('{n} in a record, which stories replace by a number'));
    let rest = count === 1 ? line : numbered(series, '{n}');
    const marker = this.#properties.get('null.marker');
    const take = (enabledBy: string, separatorName: string) => {
      if (!isTrue(this.#properties.get(enabledBy))) return undefined;
      const separator = this.#properties.get(separatorName) ?? '\t';
      const at = rest.indexOf(separator);
      if (at < 0 && isTrue(this.#properties.get('ignore.error'))) return undefined;
      if (at < 0)
        throw readError(`No ${separatorName.replace('.', ' ')} found on line number ${this.#lineNumber}: '${line}'`);
      const taken = rest.slice(0, at);
      rest = rest.slice(at + separator.length);
      return taken === marker ? undefined : taken;
    };
    const headers = take('parse.headers', 'headers.delimiter');
    const key = take('parse.key', 'key.separator');
    if (rest === marker) throw refusal(notes.notModelled('a null value'));
    const words = [...(key === undefined ? [] : [`key=${quoted(key)}`]), `value=${quoted(rest)}`];
    if (headers !== undefined) words.push(`headers=${quoted(this.#headers(headers))}`);
    if (count > 1) words.push(`first=${first} count=${count}`);
    this.#lineNumber += count;
    return words.join(' ');
  }

  #headers(text: string): string {
    const colon = this.#properties.get('headers.key.separator') ?? ':';
    const pairs = text.split(this.#properties.get('headers.separator') ?? ',');
    const broken = pairs.find((pair) => !pair.includes(colon));
    if (broken !== undefined)
      throw readError(`No header key separator found in pair '${broken}' on line number ${this.#lineNumber}`);
    return pairs.map((pair) => pair.replace(colon, ':')).join(',');
  }
}

function readError(message: string): Failure {
  return new Failure(`org.apache.kafka.common.KafkaException: ${message}\n`);
}
