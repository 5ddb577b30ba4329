// Replaces the names of topics, racks and groups in an imported story and in what was done in it. A topic may be called "topic" or
// "1", so a bare name is replaced only where the story language expects a topic.

import { NAMES_REPLACED } from '../model/imported';

interface Texts {
  text: string;
  byHand: string;
}

/** `topicCommands` are the commands whose first word is a topic. */
export function replaceNames({ text, byHand }: Texts, topicCommands: readonly string[]): Texts {
  const found = (pattern: RegExp) =>
    [...`${text}\n${byHand}`.matchAll(pattern)].flatMap((match) => match[1]?.split(',') ?? []);
  const topics = numbered('topic', [
    ...found(/^\s*(?:given )?topic (\S+)/gm),
    ...found(/^\s*given partition (\S+)-\d+/gm),
  ]);
  const racks = numbered('rack', found(/\bracks?=(\S+)/g));
  const groupName = /(\bgroup\.id=|^\s*(?:groups [a-z-]+|given offsets) )([\w.-]+)(?![\w.=-])/gm;
  const groups = numbered('group', found(/\bgroup\.id=([\w.-]+)/g));
  const rack = (name: string) => racks.get(name) ?? name;
  /** The name may follow a broker or a consumer and a dot. */
  const topic = (name: string) => topics.get(name) ?? name.replace(/(?<=\.).*/, (rest) => topics.get(rest) ?? rest);
  const bareTopic = new RegExp(
    `(^\\s*(?:${['given topic', 'topic', ...topicCommands].join('|')}) +|\\btopic=)(?![\\w.-]*=)([\\w.-]+)|([\\w.-]+)(-\\d+)(?![\\w-])`,
    'gm',
  );
  const replaced = (lines: string) =>
    lines
      .replace(/^\s*#.*\n?/gm, '')
      .replace(groupName, (_, before, name) => before + (groups.get(name) ?? name))
      .replace(
        /^(\s*(?:subscribe \S+|groups reset-offsets \S+))(.*)/gm,
        (_, before, rest: string) => before + rest.replace(/\S+/g, (word) => topics.get(word) ?? word),
      )
      .replace(bareTopic, (_, before, bare, name, number) => (bare ? before + topic(bare) : topic(name) + number))
      .replace(
        /(\bracks?[= ])([\w.,-]+)/g,
        (_, before, names: string) => before + names.split(',').map(rack).join(','),
      );
  return { text: `${NAMES_REPLACED}\n${replaced(text)}`, byHand: replaced(byHand) };
}

function numbered(prefix: string, names: string[]): Map<string, string> {
  return new Map([...new Set(names.filter(Boolean))].map((name, index) => [name, `${prefix}${index + 1}`]));
}
