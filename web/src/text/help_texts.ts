// Translates the help of commands and rules. The engine gives each text in English, with the id of its
// message in messages/en/help.

import type { CommandListing, EventRule, MenuEntry, RuleListing } from '../../types/view';
import type { Words } from './words';

/** Only the first sentence of a command's help has a translation, so a longer `help` stays English. */
export function translatedCommand<Command extends CommandListing | MenuEntry>(words: Words, command: Command): Command {
  const { summary, help, summaryId } = command;
  return { ...command, summary: words.translated(summary, summaryId), help: words.translated(help, summaryId) };
}

export const translatedEventRule = (words: Words, rule: EventRule): EventRule => ({
  ...rule,
  says: words.translated(rule.says, rule.saysId),
});

export const translatedSafetyRule = (words: Words, rule: RuleListing): RuleListing => ({
  ...rule,
  says: words.translated(rule.says, rule.saysId),
  without: words.translated(rule.without, rule.withoutId),
});
