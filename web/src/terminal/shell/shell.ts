// Runs parsed command lines: variables, pipes and redirections, and the choice between a tool, a builtin and a story line.

import { quoted } from '../../text/story_line';
import { notes } from '../../text/terminal';
import { succeeded } from '../cluster';
import { baseName, type Context, Failure, refusal } from '../command';
import { isKafkaTool, tools } from '../tools/all';
import { nearest, runTool, table } from '../tools/tool';
import { builtins, readFile } from './builtins';
import { expand, parseLine, type SimpleCommand, substitute } from './parse';
import { programName, unwrap } from './pasted';

const ASSIGNMENT = /^([A-Za-z_]\w*)=(.*)$/s;
const PROCESS_COMMANDS = /^(docker.*|podman|kubectl|sudo|systemctl|p?kill)$/;
const MAX_NESTING = 8;

/** Runs work that may fail, shows the failure, and says whether it succeeded. */
export function attempt(context: Context, work: () => void): boolean {
  try {
    work();
    return true;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    context.stderr(error.output);
    context.note(error.note);
    return false;
  }
}

export class Shell {
  readonly #variables = new Map<string, string>();
  #nesting = 0;

  /** Fails if the last command that ran did. */
  run(commands: readonly SimpleCommand[], context: Context): void {
    let ok = true;
    let isSkipped = false;
    let piped = '';
    commands.forEach((command, at) => {
      const { after, words, redirections } = command;
      if (after !== '|') isSkipped = after === (ok ? '||' : '&&');
      if (isSkipped || words.length + redirections.length === 0) return;
      if (at > 0 && after !== '|') context.cluster.letLastActSpread();
      const own = { ...context, stdin: after === '|' ? piped : context.stdin };
      if (at < commands.length - 1 || this.#nesting > 0) own.actInSlices = null;
      piped = '';
      if (commands[at + 1]?.after === '|') {
        own.isPiped = true;
        own.stdout = (text) => {
          piped += text;
        };
      }
      ok = attempt(own, () => {
        this.#redirect(command, own);
        this.#runCommand(words, own);
      });
    });
    if (!ok) throw new Failure('');
  }

  #redirect({ redirections, document = '' }: SimpleCommand, context: Context): void {
    const { files } = context;
    for (const { operator, target } of redirections) {
      const word = expand(target, this.#variables).join(' ');
      if (operator === '<') context.stdin = readFile(word, context);
      else if (operator === '<<<') context.stdin = `${word}\n`;
      else if (operator.startsWith('<<'))
        context.stdin = word === target ? substitute(document, this.#variables) : document;
      else {
        const name = baseName(word);
        if (!operator.endsWith('>>')) files.delete(name);
        const write = (text: string) => word !== '/dev/null' && files.set(name, (files.get(name) ?? '') + text);
        write('');
        if (/^[2&]/.test(operator)) context.stderr = write;
        if (!operator.startsWith('2')) Object.assign(context, { stdout: write, isPiped: true });
      }
    }
  }

  #runCommand(written: string[], context: Context): void {
    const words = written.slice(written[0] === 'export' ? 1 : 0);
    while (ASSIGNMENT.test(words[0] ?? '')) {
      const [, name = '', value = ''] = ASSIGNMENT.exec(words.shift() ?? '') ?? [];
      this.#variables.set(name, expand(value, this.#variables).join(' '));
    }
    if (words[0] === 'watch') context.note(notes.watch);
    const expanded = words.flatMap((word) =>
      word.startsWith('<(') ? this.#capture(word.slice(2, -1), context) : expand(word, this.#variables),
    );
    const inner = unwrap(expanded, isKafkaTool);
    if (typeof inner === 'string') this.#runScript(inner, context);
    else if (inner.length > 0) runProgram(inner, context);
  }

  /** Tools take JSON in place of a file's name, so `<(command)` can stand for the command's output. */
  #capture(script: string, context: Context): string {
    const output: string[] = [];
    this.#runScript(script, { ...context, isPiped: true, stdout: (text) => output.push(text) });
    return output.join('');
  }

  #runScript(script: string, context: Context): void {
    if (this.#nesting >= MAX_NESTING) throw refusal(notes.tooLarge('nested shells', MAX_NESTING));
    const commands: SimpleCommand[] = [];
    for (let rest = script; rest !== ''; ) {
      const line = parseLine(rest);
      if (line.incomplete !== undefined) throw refusal(line.incomplete);
      commands.push(...line.commands);
      rest = line.rest;
    }
    this.#nesting += 1;
    try {
      this.run(commands, context);
    } finally {
      this.#nesting -= 1;
    }
  }
}

function runProgram([program = '', ...args]: string[], context: Context): void {
  const name = programName(program);
  const tool = tools.find((tool) => tool.name === name);
  const builtin = builtins.get(name);
  const storyCommands = () => context.cluster.storyCommands().map(({ name }) => name.split(' ')[0] ?? '');
  if (tool !== undefined) runTool(tool, args, context);
  else if (builtin !== undefined) context.stdout(builtin(args, context));
  else if (name === 'help') context.stdout(notes.help(table(tools.map(({ name, summary }) => [name, summary]))));
  else if (storyCommands().includes(name)) runStoryLine([name, ...args.map(storyWord)].join(' '), context);
  else if (PROCESS_COMMANDS.test(name)) throw refusal(notes.processCommand([name, ...args.slice(0, 2)].join(' ')));
  else if (isKafkaTool(name)) throw refusal(notes.unknownTool(name));
  else {
    const near = nearest(name, [...tools.map(({ name }) => name), ...storyCommands()]);
    throw refusal(notes.unknownCommand(program) + (near === undefined ? '' : ` ${notes.didYouMean(near)}`));
  }
}

/** Gives an argument back the quotes that the shell took. */
function storyWord(arg: string): string {
  const [, key = '', value = ''] = /^([\w.-]+=)?(.*)$/s.exec(arg) ?? [];
  return key + quoted(value);
}

function runStoryLine(line: string, { cluster, stdout, actInSlices }: Context): void {
  const printed = cluster.tryPrint(line);
  if (printed !== undefined) stdout(succeeded(printed.output));
  else if (actInSlices !== null) actInSlices(line);
  else cluster.act(line);
}
