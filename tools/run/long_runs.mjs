// @ts-check
// Reads the table of long runs in web/test/README.md, and what their commands print.

import { stripVTControlCharacters } from 'node:util';
import { Stop } from './command.mjs';

export const LONG_RUNS_PAGE = 'web/test/README.md';

const ROW =
  /^\|[^|]+\|\s*`((?:HIGHWATER_\w+=\S+ )+(?:cargo long|npx vitest run|npx playwright test) [^`|]+)`\s*\|[^|]*\|$/;
const TABLE_HEAD = /^\|\s*what\s*\|.*\n[-|: ]+\n/m;

/** The command of each row. Every line from the table's head to the next heading must be a row. @param {string} page */
export function longRuns(page) {
  const sections = page.replaceAll('\r\n', '\n').split(/^#+ /m);
  const section = sections.find((text) => text.startsWith('Long runs\n')) ?? '';
  const [, ...tables] = section.split(TABLE_HEAD);
  const rows = tables.join('').match(/\S.*/g);
  if (rows === null) throw new Stop(`${LONG_RUNS_PAGE} has no table under "Long runs".`);
  return rows.map((row) => {
    const command = row.trim().match(ROW)?.[1];
    if (command !== undefined) return command;
    throw new Stop(
      `${LONG_RUNS_PAGE}: this row of the long runs can't be read:\n  ${row}\n` +
        'Expected three cells, with a command such as `HIGHWATER_SEEDS=200 cargo long NAME` in the second.',
    );
  });
}

/** Cargo and Vitest succeed even if no test has the name that they were given. @param {string} output */
export const complainIfNoTestRan = (output) =>
  /^\s*(test result: ok\. |Tests +)?[1-9]\d* passed/m.test(stripVTControlCharacters(output))
    ? undefined
    : 'This command ran no test. Check its filter.';
