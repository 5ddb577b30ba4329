// The part of the shell's grammar that Kafka's commands come in: pipes, `;`, `&&`, `||`, redirections, here-documents and
// continued lines. This file finds where words begin and end; shlex resolves their quotes and escapes.

import { quote, split } from 'shlex';
import { notes } from '../../text/terminal';
import { joinLines, refusal } from '../command';

/** Words are kept as written until the command runs, because an earlier command may set a variable. */
export interface SimpleCommand {
  /** How it is joined to the command before. */
  after: string;
  words: string[];
  redirections: { operator: string; target: string }[];
  document?: string;
}

export interface CommandLine {
  commands: SimpleCommand[];
  /** The text after this line and its here-documents. */
  rest: string;
  /** Why more input is needed, if it is. */
  incomplete?: string;
}

const QUOTED = String.raw`\$'(?:\\.|[^\\'])*'|'[^']*'|"(?:\\.|[^\\"])*"|[“„”][^“”"]*[“”"]|[‘’][^‘’']*[‘’']`;
/** The marks of sh, cmd and PowerShell; a mark whose line break got lost; a break whose mark got lost. */
const CONTINUATION = String.raw`[\\^\x60][ \t]*(?:\n\s*(?:> )?|$)|\\ +(?=[-–—])|\n[ \t]*(?=(?:--|[–—])[a-z])`;
const TOKEN = new RegExp(
  [
    String.raw`(?<blank>[^\S\n]+|${CONTINUATION}|#[^\n]*|\d?>&\d)`,
    // A placeholder such as <host:port> is a word, and so are <(command) and a story's connection, b2>b1.
    String.raw`(?<word>[bc]\d+>[\w:-]+|[\w-]+>[bc]\d+\b[\w:-]*|<\((?:${QUOTED}|[^()'"“„”‘’])*\)|(?![12]>)(?:<[\w:.-]+>|${QUOTED}|(?!${CONTINUATION})(?:\\.|[^\s|&;<>()'"\\\x60]))+)`,
    '(?<redirection><<<|<<-?|<|[12&]?>>?)',
    String.raw`(?<joint>(?:&&|\|\|?)\s*|[;&])`,
  ].join('|'),
  'sy',
);

/** Reads the first command line of a text. */
export function parseLine(text: string): CommandLine {
  let command: SimpleCommand = { after: ';', words: [], redirections: [] };
  const commands = [command];
  let at = 0;
  TOKEN.lastIndex = 0;
  for (let token = TOKEN.exec(text); token !== null; token = TOKEN.exec(text)) {
    at = TOKEN.lastIndex;
    const { word, redirection, joint } = token.groups ?? {};
    const open = command.redirections.at(-1);
    if (word !== undefined && open?.target === '') open.target = word;
    else if (word !== undefined) command.words.push(word);
    else if (redirection !== undefined) command.redirections.push({ operator: redirection, target: '' });
    else if (joint !== undefined) {
      command = { after: joint.trim(), words: [], redirections: [] };
      commands.push(command);
    }
  }
  const unread = text.slice(at, at + 40).split('\n')[0] ?? '';
  if (/^['"]/.test(unread)) return { commands, rest: '', incomplete: notes.unclosedQuote(unread) };
  const keyword = commands.find(({ words }) => /^(for|while|until|if|case)$/.test(words[0] ?? ''))?.words[0];
  if (unread !== '' || keyword !== undefined) throw refusal(notes.unsupportedSyntax(keyword ?? unread));
  if (command.words.length === 0 && /\||&&/.test(command.after))
    return { commands, rest: '', incomplete: notes.missingWord(command.after) };
  return withDocuments(commands, text.slice(at + 1));
}

function withDocuments(commands: SimpleCommand[], following: string): CommandLine {
  let rest = following;
  for (const command of commands) {
    for (const { operator, target } of command.redirections) {
      if (target === '') throw refusal(notes.missingWord(operator));
      if (!/^<<-?$/.test(operator)) continue;
      const [marker = ''] = expand(target, new Map());
      const lines = rest.split('\n');
      const end = lines.findIndex((line) => line.trim() === marker || line === `> ${marker}`);
      if (end < 0) return { commands, rest: '', incomplete: notes.unclosedDocument(marker) };
      const margin = lines[end]?.startsWith('> ') ? /^> ?/ : operator === '<<-' ? /^\t+/ : /^/;
      command.document = joinLines(lines.slice(0, end).map((line) => line.replace(margin, '')));
      rest = lines.slice(end + 1).join('\n');
    }
  }
  return { commands, rest };
}

/** A variable that is not set stays as written, so that `--bootstrap-server $BROKERS` keeps its argument. */
export function substitute(text: string, variables: ReadonlyMap<string, string>, protect = (value: string) => value) {
  return text.replace(/\\.|\$(\w+)|\$\{(\w+)(?::-([^}]*))?\}/g, (written, plain, braced, fallback) => {
    const value = written === '\\$' ? '$' : (variables.get(plain ?? braced) ?? fallback);
    return value === undefined ? written : protect(value);
  });
}

const PART = new RegExp(String.raw`(${QUOTED})|\\.|\$\w+|\$\{[^}]*\}`, 'gs');

/** The arguments that a written word stands for: several if it has an unquoted variable with blanks. */
export function expand(word: string, variables: ReadonlyMap<string, string>): string[] {
  const isWindowsPath = /^[\w.:%-]*(\\\w[\w.-]*)+$/.test(word);
  if (isWindowsPath || word.startsWith('{"')) return [word];
  const protect = (value: string) => value.replace(/["'\\]/g, '\\$&');
  const plain = word.replace(/^(?:-?[–—−]-?)(?=[a-z])/, '--').replace(PART, (part, quoted) => {
    if (quoted === undefined) return substitute(part, variables, protect);
    if (/^\$?'/.test(part)) return part;
    const inside = part.slice(1, -1);
    if (/^[‘’]/.test(part)) return quote(inside);
    if (!part.startsWith('"')) return quote(substitute(inside, variables));
    return `"${substitute(inside, variables, (value) => value.replace(/["\\]/g, '\\$&'))}"`;
  });
  try {
    return split(plain);
  } catch {
    throw refusal(notes.unclosedQuote(word));
  }
}
