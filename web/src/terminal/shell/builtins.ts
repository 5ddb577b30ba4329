// The few shell commands that Kafka's tools are usually combined with. Each refuses the flags it does not have.

import { notes } from '../../text/terminal';
import { SECOND } from '../cluster';
import { baseName, type Context, Failure, joinLines, refusal, splitLines } from '../command';

/** Returns its standard output. */
type Builtin = (args: string[], context: Context) => string;

const MAX_NUMBERS = 100_000;
const MAX_SLEEP = 600;

export function readFile(path: string, { files }: Pick<Context, 'files'>): string {
  const text = path === '/dev/null' ? '' : files.get(baseName(path));
  if (text === undefined) throw refusal(notes.noFile(path));
  return text;
}

function cat(paths: string[], context: Context): string {
  return paths.length === 0 ? (context.stdin ?? '') : paths.map((path) => readFile(path, context)).join('');
}

/** Separates one-letter flags from operands. */
function flagsOf(args: string[], allowed: string, usage: string): [string, string[]] {
  const flags = args.flatMap((arg) => (arg.startsWith('-') ? [...arg.slice(1)] : []));
  if (flags.some((flag) => !allowed.includes(flag))) throw refusal(notes.usage(usage));
  return [flags.join(''), args.filter((arg) => !arg.startsWith('-'))];
}

function unescaped(text: string): string {
  return text.replace(/\\([nt\\])/g, (_, letter) => (letter === 'n' ? '\n' : letter === 't' ? '\t' : letter));
}

function echo(args: string[]): string {
  const flags = /^-[en]+$/.exec(args[0] ?? '')?.[0] ?? '';
  const text = args.slice(flags === '' ? 0 : 1).join(' ');
  return (flags.includes('e') ? unescaped(text) : text) + (flags.includes('n') ? '' : '\n');
}

function printf([format = '', ...values]: string[]): string {
  const fields = format.replaceAll('%%', '');
  if (/%(?![sd])/.test(fields)) throw refusal(notes.usage('printf with %s, %d, \\n and \\t'));
  let text = '';
  do text += unescaped(format).replace(/%[sd%]/g, (field) => (field === '%%' ? '%' : (values.shift() ?? '')));
  while (values.length > 0 && fields.includes('%'));
  return text;
}

function seq(args: string[]): string {
  const [, first = '1', last] = /^(?:(\d+) )?(\d+)$/.exec(args.join(' ')) ?? [];
  if (last === undefined) throw refusal(notes.usage('seq [FIRST] LAST'));
  const length = Number(last) - Number(first) + 1;
  if (length > MAX_NUMBERS) throw refusal(notes.tooLarge('numbers', MAX_NUMBERS));
  return joinLines(Array.from({ length }, (_, n) => String(Number(first) + n)));
}

function grep(args: string[], context: Context): string {
  const usage = 'grep [-civwEF] REGEX [FILE]';
  const [flags, [pattern, ...paths]] = flagsOf(args, 'civwEF', usage);
  if (pattern === undefined || pattern.includes('[[:')) throw refusal(notes.usage(usage));
  // In a basic expression |+?(){} are operators only after a backslash.
  const basic = pattern.replace(/\\?[|+?(){}]/g, (sign) => sign[1] ?? `\\${sign}`);
  const source = flags.includes('F') ? pattern.replace(/\W/g, '\\$&') : flags.includes('E') ? pattern : basic;
  let regex: RegExp;
  try {
    regex = new RegExp(flags.includes('w') ? `(?<!\\w)(?:${source})(?!\\w)` : source, flags.includes('i') ? 'i' : '');
  } catch (error) {
    throw refusal((error as SyntaxError).message);
  }
  const found = splitLines(cat(paths, context)).filter((line) => regex.test(line) !== flags.includes('v'));
  context.stdout(flags.includes('c') ? `${found.length}\n` : joinLines(found));
  if (found.length === 0) throw new Failure('');
  return '';
}

function headOrTail(name: 'head' | 'tail'): Builtin {
  return (args, context) => {
    const parsed = /^(?:-(?:n ?)?(\+?\d+) ?)?([^-].*)?$/.exec(args.join(' '));
    if (parsed === null) throw refusal(notes.usage(`${name} [-n LINES] [FILE]`));
    const [, count = '10', path] = parsed;
    const lines = splitLines(cat(path === undefined ? [] : [path], context));
    if (name === 'head') return joinLines(lines.slice(0, Number(count)));
    return joinLines(
      lines.slice(Math.max(0, count.startsWith('+') ? Number(count) - 1 : lines.length - Number(count))),
    );
  };
}

function sort(args: string[], context: Context): string {
  const [flags, paths] = flagsOf(args, 'nru', 'sort [-nru] [FILE]');
  const lines = splitLines(cat(paths, context)).sort();
  if (flags.includes('n')) lines.sort((a, b) => (Number.parseFloat(a) || 0) - (Number.parseFloat(b) || 0));
  if (flags.includes('r')) lines.reverse();
  return joinLines(flags.includes('u') ? [...new Set(lines)] : lines);
}

function wc([flag, ...paths]: string[], context: Context): string {
  if (flag !== '-l') throw refusal(notes.usage('wc -l [FILE]'));
  return `${cat(paths, context).split('\n').length - 1}\n`;
}

function sleep(args: string[], { cluster }: Context): string {
  const [, amount, unit] = /^(\d*\.?\d+)([sm]?)$/.exec(args.join(' ')) ?? [];
  if (amount === undefined) throw refusal(notes.usage('sleep SECONDS'));
  const seconds = Number(amount) * (unit === 'm' ? 60 : 1);
  if (seconds > MAX_SLEEP) throw refusal(notes.tooLarge('seconds', MAX_SLEEP));
  cluster.goTo(cluster.time + Math.round(seconds * SECOND));
  return '';
}

function edit([path]: string[], context: Context): string {
  if (path === undefined) throw refusal(notes.usage('edit FILE'));
  context.edit(baseName(path), '', false);
  return '';
}

function rm(args: string[], { files }: Context): string {
  for (const path of flagsOf(args, 'f', 'rm FILE')[1]) files.delete(baseName(path));
  return '';
}

export const builtins: ReadonlyMap<string, Builtin> = new Map(
  Object.entries<Builtin>({
    cat,
    echo,
    printf,
    seq,
    grep,
    sort,
    wc,
    sleep,
    rm,
    edit,
    vi: edit,
    vim: edit,
    nano: edit,
    head: headOrTail('head'),
    tail: headOrTail('tail'),
    ls: (_, { files }) => joinLines([...files.keys()].sort()),
    cd: () => '',
  }),
);
