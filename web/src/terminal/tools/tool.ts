// What defines one of Kafka's tools, and what all of them share: reading flags, --help, --version, reporting errors.
// Source: CommandDefaultOptions, CommandLineUtils; jopt-simple without abbreviations.

import type { ConfigScope } from '../../engine/view';
import { notes } from '../../text/terminal';
import { type Context, Failure } from '../command';
import { isInteger, JavaException, messageAndTrace, numberFormat } from './java';

const KAFKA_VERSION = '4.3.1';

export interface Flag {
  /** A flag without help is not modelled: it is accepted, and a note says that it has no effect. */
  help?: string;
  /** Its argument as --help names it, in brackets if optional. TOPIC, BROKER, GROUP, TRANSACTIONAL-ID and FILE are completed. */
  value?: string;
  choices?: readonly string[];
  /** Its argument names settings of this scope. */
  settings?: ConfigScope;
  short?: string;
  /** It is deprecated, and counts as this other flag. */
  replacedBy?: string;
}

export interface KafkaTool {
  name: string;
  summary: string;
  subcommands?: readonly string[];
  /** Without arguments it runs, where other tools print their help. */
  runsBare?: boolean;
  takesOperands?: boolean;
  flags: Readonly<Record<string, Flag>>;
  /** Flags of older versions, with what replaces them. */
  removed?: Readonly<Record<string, string>>;
  /** How the tool prints an exception, if not as message and trace. */
  report?(exception: JavaException, whileParsing: boolean): string;
  run(options: Options, context: Context): void;
}

export const commonFlags = {
  'bootstrap-server': {
    value: 'HOST:PORT',
    help: 'Optional here: any address is this cluster',
    choices: ['localhost:9092'],
  },
  'command-config': { value: 'FILE' },
  help: { help: 'List the flags' },
  version: { help: 'Print the Kafka version that is modelled' },
} satisfies Record<string, Flag>;

export const controllerFlag = { 'bootstrap-controller': { value: 'HOST:PORT' } } satisfies Record<string, Flag>;

export class Options {
  readonly args: readonly string[];
  /** Words that belong to no flag. */
  readonly operands: string[] = [];
  readonly #tool: KafkaTool;
  readonly #values = new Map<string, string[]>();

  constructor(tool: KafkaTool, args: readonly string[]) {
    this.#tool = tool;
    this.args = args;
    const rest = [...args];
    for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
      const [, written, attached] = /^--?([^-=][^=]*)(?:=(.*))?$/s.exec(arg) ?? [];
      if (written === undefined) {
        this.operands.push(arg);
        continue;
      }
      const [name, { value: wanted }] = this.#flag(written);
      const takesNext = wanted !== undefined && !(wanted.startsWith('[') && (rest[0] ?? '-').startsWith('-'));
      const value = attached ?? (takesNext ? rest.shift() : '');
      if (value === undefined)
        throw new JavaException(
          'joptsimple.OptionMissingRequiredArgumentException',
          `Option ${name} requires an argument`,
        );
      this.#values.set(name, [...this.all(name), value]);
    }
  }

  #flag(written: string): [string, Flag] {
    const { name, flags, removed } = this.#tool;
    const found = Object.entries(flags).find(([name, { short }]) => written === name || written === short);
    if (found !== undefined) return found;
    const instead = new Map(Object.entries({ zookeeper: 'bootstrap-server', ...removed })).get(written);
    const near = nearest(written, Object.keys(flags));
    const advice = near === undefined ? notes.seeHelp(name) : notes.didYouMean(`--${near}`);
    const exception = new JavaException(
      'joptsimple.UnrecognizedOptionException',
      `${written} is not a recognized option`,
    );
    throw exception.withNote(instead === undefined ? advice : notes.removedFlag(written, instead));
  }

  get names(): string[] {
    return [...this.#values.keys()];
  }

  has(name: string): boolean {
    return this.#values.has(name);
  }

  all(name: string): string[] {
    return this.#values.get(name) ?? [];
  }

  get(name: string): string | undefined {
    if (this.all(name).length <= 1) return this.all(name)[0];
    const message = `Found multiple arguments for option ${name}, but you asked for only one`;
    throw new JavaException('joptsimple.MultipleArgumentsForOptionException', message);
  }

  integer(name: string): number | undefined {
    const text = this.get(name);
    if (text !== undefined && !isInteger(text)) throw cannotParse(name, text, numberFormat(text));
    return text === undefined ? undefined : Number(text);
  }

  required(name: string): string {
    return this.get(name) ?? this.usageError(`Missing required argument "[${name}]"`);
  }

  /** The one action that is given. */
  action<Action extends string>(actions: readonly Action[], listed = `--${actions.join(', --')}`): Action {
    const [action, other] = actions.filter((name) => this.has(name));
    if (action !== undefined && other === undefined) return action;
    return this.usageError(`Command must include exactly one action: ${listed}`);
  }

  forbid(name: string, others: readonly string[]): void {
    const other = others.find((other) => this.has(other));
    if (this.has(name) && other !== undefined)
      this.usageError(`Option "[${name}]" can't be used with option "[${other}]"`);
  }

  /** Gives the values of deprecated flags to their successors, and returns the warnings to print. */
  replaceDeprecated(warningStart: string, bothGiven: (old: string, current: string) => string): string {
    let warnings = '';
    for (const [old, { replacedBy }] of Object.entries(this.#tool.flags)) {
      if (replacedBy === undefined || !this.has(old)) continue;
      if (this.has(replacedBy)) this.usageError(`Options ${bothGiven(old, replacedBy)} cannot be specified together.`);
      this.#values.set(replacedBy, this.all(old));
      warnings += `${warningStart} --${old} is deprecated and will be removed in a future version. Use --${replacedBy} instead.\n`;
    }
    return warnings;
  }

  /** Kafka prints its whole table of flags after the message; here that would push the message out of sight. */
  usageError(message: string): never {
    throw new Failure(`${message}\n`, notes.seeHelp(this.#tool.name));
  }
}

export function cannotParse(name: string, text: string, cause: JavaException): JavaException {
  const message = `Cannot parse argument '${text}' of option ${name}`;
  return new JavaException('joptsimple.OptionArgumentConversionException', message, cause);
}

export function runTool(tool: KafkaTool, args: readonly string[], context: Context): void {
  let options: Options | undefined;
  try {
    options = new Options(tool, args);
    if ((args.length === 0 && !tool.runsBare) || options.has('help')) context.stdout(help(tool));
    else if (options.has('version')) context.stdout(`${KAFKA_VERSION}\n`);
    else {
      if (!tool.subcommands && !tool.takesOperands && options.operands.length > 0)
        context.note(notes.strayWords(options.operands));
      noteIgnored(context, unmodelledFlags(tool, options.names));
      tool.run(options, context);
    }
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    throw new Failure(tool.report?.(error, options === undefined) ?? messageAndTrace(error), error.note);
  }
}

export function noteIgnored({ note }: Context, names: readonly string[]): void {
  if (names.length > 0) note(notes.ignored(names));
}

function unmodelledFlags({ flags }: KafkaTool, names = Object.keys(flags)): string[] {
  return names.filter((name) => !flags[name]?.help && !flags[name]?.replacedBy).map((name) => `--${name}`);
}

function help(tool: KafkaTool): string {
  const rows = Object.entries(tool.flags).flatMap(([name, { value = '', help, replacedBy }]): [string, string][] => {
    const text = replacedBy === undefined ? help : `Deprecated name of --${replacedBy}`;
    return text === undefined ? [] : [[`--${name} ${value}`, text]];
  });
  const unmodelled = unmodelledFlags(tool);
  return `${tool.name}: ${tool.summary}\n${table(rows)}\n${unmodelled.length > 0 ? `${notes.ignored(unmodelled)}\n` : ''}`;
}

/** Two lines a row, because the console is often narrow. */
export function table(rows: readonly (readonly [string, string])[]): string {
  return rows.map(([left, right]) => `  ${left}\n      ${right}`).join('\n');
}

/** The name that a mistyped word was meant to be: the two differ in one short stretch, or the word is its beginning. */
export function nearest(word: string, names: readonly string[]): string | undefined {
  const typed = word.toLowerCase();
  const differsLittle = (name: string) => {
    const shorter = Math.min(name.length, typed.length);
    let [head, tail] = [0, 0];
    while (head < shorter && name[head] === typed[head]) head++;
    while (head + tail < shorter && name.at(-1 - tail) === typed.at(-1 - tail)) tail++;
    return Math.max(name.length, typed.length) - head - tail <= (shorter > 4 ? 2 : 1);
  };
  return names.find(differsLittle) ?? names.find((name) => typed.length > 2 && name.startsWith(typed));
}
