// @ts-check
// The commands that a page offers for copying. They stand in ```sh fences, and never come from a figure, whose values
// fit only its own small cluster. `<name>` is a placeholder. `mark=/…/` after `sh` is a regular expression for the
// field of the output that decides, and a ```text fence that follows is the command's output.

/** @import { Fence } from '../outline.mjs' */

/** @typedef {{ text: string, mark: string | undefined, output: string | undefined }} Command */

const PLACEHOLDER = /<([a-z][a-z-]*)>/g;

/** These mean the same on every page, and the message `site-value-NAME` explains each. A page explains its others. */
export const COMMON_PLACEHOLDERS = [
  'topic',
  'partition',
  'group',
  'transactional-id',
  'broker',
  'config-file',
  'log-dir',
  'server-log',
  'consumer-log',
  'backup-dir',
];

/**
 * What needs a newer Kafka than 3.6, the newest first. `formerly` does the same in older versions.
 * Source: the options in the kafka-tools jar of each release; KIP-919, KIP-966, KIP-1073, KIP-939, KIP-1147.
 */
const VERSIONS = [
  { pattern: /--(formatter|command)-property/, version: '4.2', formerly: '--property, --consumer-property' },
  { pattern: /forceTerminateTransaction/, version: '4.1' },
  { pattern: /eligible\.leader\.replicas\.version/, version: '4.0' },
  { pattern: /--include-fenced-brokers/, version: '4.0', formerly: 'kafka-broker-api-versions.sh' },
  { pattern: /list-endpoints/, version: '4.0', formerly: 'kafka-broker-api-versions.sh' },
];

/** What each program may be run with in a check. A program that is not listed counts as changing something. */
const READING = [
  /^kafka-(topics|configs|consumer-groups|log-dirs)\.sh .*--(describe|list)\b/,
  /^kafka-reassign-partitions\.sh .*--list\b/,
  /^kafka-(metadata-quorum|transactions|features)\.sh \S+ \S+ (describe|list)/,
  /^kafka-cluster\.sh (list-endpoints|cluster-id)/,
  /^kafka-(get-offsets|dump-log|broker-api-versions)\.sh /,
  // Otherwise it joins a group, and creates a topic that is misspelt.
  /^kafka-console-consumer\.sh (?!.*--group).*--partition .*allow\.auto\.create\.topics=false/,
  /^kcat .*-L/,
  /^kubectl describe /,
  /^(awk|cat|df|dmesg -T|grep|head|iostat|jq|ls|nc -vz|paste|pgrep|sar|sort|tail|vmstat)\b/,
];

/** @param {string} info A fence's first line. */
export const markIn = (info) => info.match(/ mark=\/(.*)\/$/)?.[1];

/** @param {Fence[]} fences @returns {Command[]} */
export function commandsIn(fences) {
  return fences.flatMap(({ info, content }, index) => {
    if (!/^sh\b/.test(info)) return [];
    const next = fences[index + 1];
    const output = next?.info === 'text' ? next.content.trimEnd() : undefined;
    return { text: content.trimEnd(), mark: markIn(info), output };
  });
}

/** @param {string} text */
export const placeholdersIn = (text) => [...new Set([...text.matchAll(PLACEHOLDER)].map(([, name = '']) => name))];

/** Throws if a value is missing. @param {string} text @param {Record<string, unknown>} values */
export function filledIn(text, values) {
  return text.replace(PLACEHOLDER, (placeholder, name) => {
    if (values[name] === undefined) throw new Error(`There is no value for ${placeholder} in: ${text}`);
    return `${values[name]}`;
  });
}

/** @param {string} text */
export const neededVersion = (text) => VERSIONS.find(({ pattern }) => pattern.test(text));

/** Whether every program of a command only reads, and none writes to a file. @param {string} text */
export function onlyReads(text) {
  const unquoted = text.replace(/'[^']*'|<[a-z-]+>/g, 'x');
  const programs = unquoted.split(/[|;\n]/).map((program) => program.replace(/^[\s(]+/, ''));
  return !unquoted.includes('>') && programs.every((program) => READING.some((pattern) => pattern.test(program)));
}

/**
 * What a command printed in a figure, which ran it with its own values. A `grep` at its end is applied here.
 * @param {string} text
 * @param {import('../content/content').ToolRun[]} runs
 */
export function outputAmong(text, runs) {
  const [, tool = '', filter] = text.match(/^(.*?)(?: \| grep (?:-E )?'?([^']*)'?)?$/s) ?? [];
  const pattern = new RegExp(`^${tool.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(PLACEHOLDER, '\\S+')}$`);
  const lines = runs.find(({ command }) => pattern.test(command))?.output.split('\n');
  return lines?.filter((line) => filter === undefined || new RegExp(filter).test(line)).join('\n') || undefined;
}
