// The JSON files that tools read, with Kafka's complaints about their shape. Source: Json, JsonValue, DecodeJson.

import { notes } from '../../text/terminal';
import { baseName, type Context } from '../command';
import { JavaException, operationFailed } from './java';
import { type DescribedPartition, describePartitions, type TopicPartition } from './metadata';

/** So many partitions go into the draft of a missing file. */
const DRAFT_PARTITIONS = 3;

interface FileFormat {
  /** The list that the file is about, and what a partition of this cluster looks like in it. */
  list: 'partitions' | 'topics';
  draft(partition: DescribedPartition): object;
  /** What the tool says of text that is not JSON. */
  invalid?: string;
}

/** Reads a file, standard input, or JSON written in place of the name. A missing file opens in the editor. */
export function readJson(path: string, format: FileFormat, context: Context): Json {
  const stored = path === '/dev/stdin' ? context.stdin : context.files.get(baseName(path));
  const text = /^\s*[{[]/.test(path) ? path : stored;
  if (text == null) {
    const partitions = describePartitions(context.cluster).slice(0, DRAFT_PARTITIONS);
    const rows = new Set(partitions.map((partition) => JSON.stringify(format.draft(partition))));
    context.edit(baseName(path), `{"version":1,"${format.list}":[\n${[...rows].join(',\n')}\n]}`, true);
    const cause = new JavaException('java.nio.file.NoSuchFileException', path);
    throw new JavaException('java.io.IOException', `Unable to read file ${path}`, cause).withNote(notes.fillIn(path));
  }
  try {
    return new Json(JSON.parse(text.replace(/[“”„″]/g, '"').replace(/[\u00a0\ufeff]/g, ' ')));
  } catch (error) {
    const message = format.invalid ?? 'The input string is not a valid JSON';
    throw operationFailed(message).withNote((error as SyntaxError).message);
  }
}

export class Json {
  readonly #value: unknown;

  constructor(value: unknown) {
    this.#value = value;
  }

  optional(name: string): Json | undefined {
    const value = this.#value;
    if (typeof value !== 'object' || value === null || Array.isArray(value)) throw this.#expected('JSON object');
    return name in value ? new Json((value as Record<string, unknown>)[name]) : undefined;
  }

  field(name: string): Json {
    const field = this.optional(name);
    if (field === undefined) throw mappingError(`No such field exists: \`${name}\``);
    return field;
  }

  items(): Json[] {
    if (!Array.isArray(this.#value)) throw this.#expected('`JSON array` value');
    return this.#value.map((item) => new Json(item));
  }

  integer(type: 'Integer' | 'Long' = 'Integer'): number {
    if (!Number.isInteger(this.#value)) throw this.#expected(`\`${type}\` value`);
    return this.#value as number;
  }

  string(): string {
    if (typeof this.#value !== 'string') throw this.#expected('`String` value');
    return this.#value;
  }

  topicPartition(): TopicPartition {
    return { topic: this.field('topic').string(), partition: this.field('partition').integer() };
  }

  checkVersion(): this {
    const version = this.optional('version')?.integer() ?? 1;
    if (version !== 1) throw operationFailed(`Not supported version field value ${version}`);
    return this;
  }

  #expected(what: string): JavaException {
    return mappingError(`Expected ${what}, received ${JSON.stringify(this.#value)}`);
  }
}

function mappingError(message: string): JavaException {
  return new JavaException('com.fasterxml.jackson.databind.JsonMappingException', message);
}
