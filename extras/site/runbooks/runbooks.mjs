// @ts-check
// The runbooks in one language. The first section of a runbook describes the symptom, and each further one a cause.
// Reading fails if a part is missing, if a check changes something, or if nothing explains a placeholder.

import { itemsOf, outlineIn } from '../outline.mjs';
import { COMMON_PLACEHOLDERS, commandsIn, markIn, onlyReads, placeholdersIn } from './commands.mjs';
import { figureIn, runbookFiles, SHARED_STEPS } from './files.mjs';
import { logLinesOf } from './log_lines.mjs';

/** @import { Section, Step, Text } from '../outline.mjs' */

/** The list of runbooks follows a record's way: from the producer, through the brokers, to the consumer. */
export const RUNBOOK_GROUPS = ['producers', 'brokers', 'consumers'];

/** @param {Section | undefined} section @param {string} name */
function partOf(section, name) {
  const part = section?.parts[name];
  if (part === undefined) throw new Error(`"${section?.title}" needs a part "### ${name}".`);
  return part;
}

/** A cause has a story or, if the model lacks it, a source. @param {Section} section */
function evidenceOf(section) {
  const figure = figureIn(section)?.name;
  return { figure, source: figure === undefined ? partOf(section, 'source').prose : undefined };
}

/**
 * A step that has the name of a shared one gets its text and commands.
 * @type {(step: Step, shared: Section[]) => Step}
 */
function withSharedText(step, shared) {
  const text = shared.find(({ title }) => title === step.name)?.parts.lead;
  if (text === undefined && step.prose === '') throw new Error(`${SHARED_STEPS}.en.md has no step ${step.name}.`);
  if (text === undefined) return step;
  return { name: step.name, prose: `${step.prose}\n\n${text.prose}`.trim(), fences: [...step.fences, ...text.fences] };
}

/** @param {Text[]} texts */
const placeholdersOf = (texts) => placeholdersIn(texts.flatMap(({ fences }) => fences.map((f) => f.content)).join());

/** Throws if a text leaves one of its other placeholders unexplained. @param {Text[]} texts */
export function commonPlaceholdersOf(texts) {
  for (const text of texts) {
    const unexplained = placeholdersOf([text]).find(
      (name) => !COMMON_PLACEHOLDERS.includes(name) && !text.prose.includes(`\`<${name}>\``),
    );
    if (unexplained) throw new Error(`This text must say how to choose \`<${unexplained}>\`: ${text.prose}`);
  }
  return COMMON_PLACEHOLDERS.filter((name) => placeholdersOf(texts).includes(name));
}

/** Throws unless the commands of a section's check only read. @param {Section | undefined} section */
function checkCommandsOf(section) {
  const commands = commandsIn(section?.parts.check?.fences ?? []).map(({ text }) => text);
  const changing = commands.find((text) => !onlyReads(text));
  if (changing) throw new Error(`The check of "${section?.title}" must only read, but has: ${changing}`);
  return commands;
}

/** The command that tells the causes apart. @param {Section | undefined} symptom */
function firstCommandOf(symptom) {
  const [command, ...others] = checkCommandsOf(symptom);
  if (command === undefined || others.length > 0) throw new Error(`The check of "${symptom?.title}" needs one fence.`);
  return command;
}

/** @param {Section} section @param {number} index @param {Section[]} shared @param {string} firstCommand */
function causeOf(section, index, shared, firstCommand) {
  const repeated = checkCommandsOf(section).find((text) => firstCommand.split('\n').includes(text));
  if (repeated) throw new Error(`The check of "${section.title}" repeats the first command: ${repeated}`);
  const sign = partOf(section, 'sign');
  const output = sign.fences.find(({ info }) => info.startsWith('output'));
  const remedy = partOf(section, 'remedy');
  const undo = partOf(section, 'undo');
  if (remedy.steps.length === 0) throw new Error(`The remedy of "${section.title}" needs a step "#### name".`);
  return {
    id: `cause-${index + 1}`,
    title: section.title,
    lead: partOf(section, 'lead').prose,
    /** The ways in which people describe it. Only the search reads them. */
    described: itemsOf(partOf(section, 'described')),
    /** What the first command shows if this is the cause. */
    sign: sign.prose,
    /** The first command, if the page shows what it printed in this cause's figure. */
    example: output && { text: firstCommand, mark: markIn(output.info), output: undefined },
    check: section.parts.check,
    remedy: remedy.prose,
    steps: remedy.steps.map((step) => withSharedText(step, shared)),
    cost: partOf(section, 'cost').prose,
    undo: undo.prose,
    undoSteps: undo.steps.map((step) => withSharedText(step, shared)),
    ...evidenceOf(section),
  };
}

/** @param {string} lang */
export function runbooksIn(lang) {
  const shared = outlineIn(SHARED_STEPS, lang);
  return runbookFiles.map(({ name, stem }) => {
    const [symptom, ...sections] = outlineIn(stem, lang);
    const prose = (/** @type {string} */ part) => partOf(symptom, part).prose;
    if (!RUNBOOK_GROUPS.includes(prose('group')))
      throw new Error(`${stem}.en.md: found the group ${prose('group')}; expected ${RUNBOOK_GROUPS.join(', ')}.`);
    const check = partOf(symptom, 'check');
    const causes = sections.map((section, index) => causeOf(section, index, shared, firstCommandOf(symptom)));
    return {
      name,
      lang,
      path: `/runbooks/${name}/`,
      title: symptom?.title ?? name,
      group: prose('group'),
      lead: prose('lead'),
      check,
      lines: logLinesOf(partOf(symptom, 'lines')),
      danger: prose('danger'),
      passes: prose('passes'),
      alert: partOf(symptom, 'alert'),
      keywords: prose('keywords'),
      described: [...itemsOf(partOf(symptom, 'described')), symptom?.parts['more keywords']?.prose ?? []].flat(),
      /** The names of errors and settings whose pages lead here. */
      related: prose('related').split(/\s+/),
      placeholders: commonPlaceholdersOf([
        check,
        ...causes.flatMap((cause) => [cause.check ?? [], cause.steps, cause.undoSteps].flat()),
      ]),
      causes,
    };
  });
}
