// What the tools with subcommands share. Their argument parser is argparse4j, whose messages differ from the other tools'.

import { illegalArgument, type JavaException } from './java';
import type { Options } from './tool';

export function reportAs(tool: string): (exception: JavaException) => string {
  return ({ message }) =>
    `${tool}: error: ${message
      .replace(/(.*) is not a recognized option/, "unrecognized arguments: '--$1'")
      .replace(/Option (.*) requires an argument/, 'argument --$1: expected one argument')}\n`;
}

/** `flagsOf` has the flags that belong to each subcommand. Flags that it does not name belong to all. */
export function subcommand<Name extends string>(
  options: Options,
  flagsOf: Readonly<Record<Name, readonly string[]>>,
): Name {
  const names = Object.keys(flagsOf) as Name[];
  const [word, extra] = options.operands;
  const name = names.find((one) => one === word);
  const isForeign = (flag: string) =>
    names.some((other) => flagsOf[other].includes(flag)) && !(name && flagsOf[name].includes(flag));
  const foreign = options.names.find(isForeign);
  if (word === undefined && foreign === undefined) throw illegalArgument('too few arguments');
  if (word !== undefined && name === undefined)
    throw illegalArgument(`invalid choice: '${word}' (choose from '${names.join("', '")}')`);
  if (name === undefined || (extra ?? foreign) !== undefined)
    throw illegalArgument(`unrecognized arguments: '${extra ?? `--${foreign}`}'`);
  return name;
}

/** `flag` is written as in argparse4j's messages: `--id/-i`. Of several values the last counts. */
export function argument(options: Options, flag: string): string {
  const value = options.all(flag.replace(/^--|\/.*/g, '')).at(-1);
  if (value === undefined) throw illegalArgument(`argument ${flag} is required`);
  return value;
}

export function numberArgument(options: Options, flag: string, type: 'Integer' | 'Long' = 'Integer'): number {
  const text = argument(options, flag);
  if (/^[-+]?\d+$/.test(text) && Math.abs(Number(text)) < 2 ** (type === 'Long' ? 63 : 31)) return Number(text);
  throw illegalArgument(`argument ${flag}: could not convert '${text}' to ${type} (For input string: "${text}")`);
}
