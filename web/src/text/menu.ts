// Chooses texts of the action menus and the inspector; the engine labels the entries. A `node` is a process's name in a
// story, such as b1.

import { labelFor } from './label_file';
import { menuWords as words } from './labels/menu';
import { nodeTitle } from './phrases';
import { sentenceCase } from './quantity';

/** Null stands for all other processes. */
export function connectionTitle(from: string, to: string | null): string {
  return to === null ? words.allConnectionsOf({ node: from }) : words.connection({ from, to });
}

export function peerLabel(node: string | null): string {
  return node === null ? words.allItsConnections : words.connectionWith({ node });
}

/**
 * The label for the argument `name`. One that has none is made from the name; a Kafka setting keeps its spelling.
 */
export function fieldLabel(command: string, name: string): string {
  const isSetting = name.includes('.') || name === 'acks' || name === 'retries';
  const fromName = isSetting ? name : sentenceCase(name.replaceAll('-', ' '));
  return labelFor(words.fields, `${command} ${name}`) ?? labelFor(words.fields, name) ?? fromName;
}

/** The heading of a menu section: `Topic orders.placed`. */
export function sectionTitle(kind: string, name: string): string {
  if (kind === 'controller') return words.quorumSection;
  if (kind === 'broker' || kind === 'connection') return nodeTitle(name);
  return labelFor(words.sections({ name }), kind) ?? `${sentenceCase(kind)} ${name}`;
}

/** A command with variants has an entry for each: "Elect a leader: unclean". */
export const entryLabel = ({ label, choice }: { label: string; choice: string }) =>
  choice ? `${label}: ${choice}` : label;

/** Capitalises an engine text and ends it with a full stop. A setting's name at the start keeps its lower case. */
export function asSentence(text: string): string {
  const startsWithSetting = /^\S*[._=]\S/.test(text);
  const sentence = startsWithSetting ? text : sentenceCase(text);
  return /[.!?]$/.test(text) ? sentence : `${sentence}.`;
}
