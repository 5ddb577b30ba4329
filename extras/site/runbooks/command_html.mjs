// @ts-check
// A command on a page: the text to copy, the version of Kafka that it needs, and an example of its output.

import { codeHtml } from '../code.mjs';
import { markdown } from '../markdown.mjs';
import { say } from '../words.mjs';
import { neededVersion, outputAmong } from './commands.mjs';

/** @import { ToolRun } from '../content/content' */
/** @import { Command } from './commands.mjs' */

const { escapeHtml } = markdown.utils;

/** Throws if the field is not there. @param {string} output @param {string | undefined} mark */
function withMarks(output, mark) {
  if (mark === undefined) return escapeHtml(output);
  const fields = [...output.matchAll(new RegExp(mark, 'gm'))];
  if (fields.length === 0) throw new Error(`mark=/${mark}/ matches nothing in this output:\n${output}`);
  let end = 0;
  const marked = fields.map(({ 0: field, index }) => {
    const before = output.slice(end, index);
    end = index + field.length;
    return `${escapeHtml(before)}<mark>${escapeHtml(field)}</mark>`;
  });
  return marked.join('') + escapeHtml(output.slice(end));
}

/** @param {string} text @param {string} lang */
function versionHtml(text, lang) {
  const { version, formerly } = neededVersion(text) ?? {};
  if (version === undefined) return '';
  const older = formerly ? ` ${escapeHtml(say('site-older-command', lang))} <code>${formerly}</code>` : '';
  return `<p class="needs">${escapeHtml(say('site-needs-version', lang, { version }))}${older}</p>`;
}

/** @type {(heading: string, output: string, mark: string | undefined) => string} */
function withOutput(heading, output, mark) {
  const block = `<pre tabindex="0"><code>${withMarks(output, mark)}</code></pre>`;
  return `<div class="tool-run${output.includes('   ') ? ' has-columns' : ''}">${heading}${block}</div>`;
}

/** @param {string} html */
const labelHtml = (html) => `<p class="example-output">${html}</p>`;

/** @param {Command} command @param {string} lang @param {ToolRun[]} runs The commands that the figure ran. */
export function commandHtml({ text, mark, output: written }, lang, runs) {
  const output = written ?? outputAmong(text, runs);
  const command = codeHtml(text, 'sh') + versionHtml(text, lang);
  if (output === undefined) return `<div class="tool-run">${command}</div>`;
  return withOutput(command + labelHtml(escapeHtml(say('site-example-output', lang))), output, mark);
}

/**
 * What a runbook's first command printed in the figure of one cause.
 * @type {(command: Command, lang: string, runs: ToolRun[]) => string}
 */
export function firstOutputHtml({ text, mark }, lang, runs) {
  const outputs = text.split('\n').flatMap((line) => outputAmong(line, runs)?.trimEnd() ?? []);
  if (outputs.length === 0) throw new Error(`A figure must run this command after its symptom: ${text}`);
  const link = `<a href="#content">${escapeHtml(say('site-first-output', lang))}</a>`;
  return withOutput(labelHtml(link), outputs.join('\n'), mark);
}
