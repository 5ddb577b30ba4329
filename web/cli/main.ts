#!/usr/bin/env node
// The npm package's command `highwater-playground`: reads the arguments, runs a subcommand and sets the exit status.

import { parseArgs } from 'node:util';
import { version } from '../../package.json';
import type { CheckOptions } from '../package/check';
import { check } from './check';
import { copy } from './copy';
import { PICTURE_HELP } from './picture_help';
import { PLAN_HELP, plan } from './plan';
import { print, printError } from './terminal';

const HELP = `Usage:
  highwater-playground check [--update] [--strict] [--base PATH] PATTERN...
      Runs the stories in files, folders or globs such as "docs/**/*.md". "!PATTERN" excludes files.
      --update writes the recorded output of .story files, and of stories in pages that have a --- line.
      --strict also fails on warnings, such as a recording made by a different version.
      --base is the path that the site is published under, such as /handbook/, if it is not in the site's config.
  highwater-playground record [--base PATH] PATTERN...
      Writes recordings, which let stories play without the engine: a NAME.reel next to each NAME.story, and one for
      each element that has its own story. It also sets the element's "recording" attribute in the page.
  highwater-playground copy [FOLDER]
      Copies the playground's files into FOLDER. The default is "highwater" in the folder that the site publishes.
${PICTURE_HELP}
${PLAN_HELP}

Exit status of check, record, copy and picture: 0 on success, 1 if a story fails or none is found, \
2 if the command cannot run.`;

/** Resolves to the exit status. `plan` and `picture` parse their own options. */
async function main(): Promise<number> {
  const argv = process.argv.slice(2);
  const asksForHelp = argv.includes('--help') || argv.includes('-h');
  if (argv[0] === 'plan' && !asksForHelp) return plan(argv.slice(1));
  // Imported on demand, because only this command needs the drawing code.
  if (argv[0] === 'picture' && !asksForHelp) return (await import('./picture')).pictureCommand(argv.slice(1));
  const { values, positionals } = parseArgs({
    args: asksForHelp ? ['--help'] : argv,
    allowPositionals: true,
    options: {
      update: { type: 'boolean', short: 'u', default: false },
      strict: { type: 'boolean', default: false },
      base: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
      version: { type: 'boolean', short: 'v' },
    },
  });
  const [command, firstArgument, ...moreArguments] = positionals;
  if (values.version) print(version);
  else if (values.help || command === 'help') print(HELP);
  else if (command === 'check' && firstArgument !== undefined)
    return checkAndReport([firstArgument, ...moreArguments], values);
  else if (command === 'record' && firstArgument !== undefined)
    return (await import('./record')).record([firstArgument, ...moreArguments], values.base);
  else if (command === 'copy' && moreArguments.length === 0) copy(firstArgument);
  else
    throw new Error(
      'Expected "check PATTERN...", "record PATTERN...", "copy [FOLDER]", "picture STORY" or "plan FILE...", ' +
        `found "${positionals.join(' ')}".\n\n${HELP}`,
    );
  return 0;
}

async function checkAndReport(
  patterns: string[],
  { update = false, strict = false, base }: CheckOptions,
): Promise<number> {
  const { files, stories, problems, warnings, skipped, updated } = await check(patterns, { update, strict, base });
  const count = (n: number, singular: string, plural = `${singular}s`) => `${n} ${n === 1 ? singular : plural}`;
  const marked = warnings.map((warning) => ({ ...warning, message: `warning: ${warning.message}` }));
  for (const { file, line, column, message } of [...skipped, ...marked, ...problems])
    print(`${file}:${line}:${column}: ${message}`);
  for (const file of updated) print(`${file}: updated`);
  const found = count(problems.length, 'problem') + (marked.length > 0 ? `, ${count(marked.length, 'warning')}` : '');
  print(`${count(stories, 'story', 'stories')} in ${count(files, 'file')}, ${found}`);
  if (problems.length > 0) return 1;
  if (stories === 0) {
    print('Expected a ```highwater fence, a <highwater-playground> or a .story file.');
    return 1;
  }
  if (update && updated.length === 0) print('Nothing to update. To record a story in a page, end it with a --- line.');
  return 0;
}

process.exitCode = await main().catch((error: Error) => {
  printError(error.message);
  return 2;
});
