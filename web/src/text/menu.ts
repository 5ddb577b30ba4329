// Chooses texts of the action menus and the inspector; the engine labels the entries. A `node` is a process's name in a
// story, such as b1.

import { labelFor } from './label_file';
import { panelsLabels } from './labels/panels';
import { sentenceCase } from './quantity';
import type { Words } from './words';

/** Null stands for all other processes. */
export function connectionTitle(words: Words, from: string, to: string | null): string {
  const labels = panelsLabels(words);
  return to === null ? labels.allConnectionsOf({ node: from }) : labels.connection({ from, to });
}

export function peerLabel(words: Words, node: string | null): string {
  const labels = panelsLabels(words);
  return node === null ? labels.allItsConnections : labels.connectionWith({ node }) + acksSuffix(words, node);
}

/** Tells apart producers that share a name. */
export function acksSuffix(words: Words, node: string): string {
  const acks = words.clients.get(node)?.acks;
  return acks === undefined ? '' : ` (acks=${acks})`;
}

/**
 * The label for the argument `name`. One that has none is made from the name; a Kafka setting keeps its spelling.
 */
export function fieldLabel(words: Words, command: string, name: string): string {
  const labels = panelsLabels(words);
  const isSetting = name.includes('.') || name === 'acks' || name === 'retries';
  const fromName = isSetting ? name : sentenceCase(name.replaceAll('-', ' '));
  return labelFor(labels.fields, `${command} ${name}`) ?? labelFor(labels.fields, name) ?? fromName;
}

/** The heading of a menu section: `Topic orders.placed`. */
export function sectionTitle(words: Words, kind: string, name: string): string {
  const labels = panelsLabels(words);
  if (kind === 'controller') return labels.quorumSection;
  if (kind === 'broker' || kind === 'connection') return words.nodeTitle(name);
  return labelFor(labels.sections({ name }), kind) ?? `${sentenceCase(kind)} ${name}`;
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
