// Reads the current values of settings, and turns a new value into a story line or an edit of the story's setup.
// `of` names the topic or process that owns a setting; '' means the cluster's default, or all brokers.

import type { ConfigListing, ConfigScope, ConfigView } from '../engine/view';
import { quoted } from '../text/story_line';

/** The settings that are shown first, with their common values. The list is empty where the setting has fixed choices. */
export const commonSettings: Readonly<Record<string, readonly string[]>> = {
  'topic min.insync.replicas': ['1', '2', '3'],
  'topic unclean.leader.election.enable': [],
  'broker replica.lag.time.max.ms': ['5000', '10000', '30000'],
  'controller broker.session.timeout.ms': ['3000', '9000', '18000'],
  'controller auto.leader.rebalance.enable': [],
  'producer acks': [],
  'producer enable.idempotence': [],
  'producer linger.ms': ['0', '5', '100'],
  'consumer isolation.level': [],
  'consumer auto.offset.reset': ['earliest', 'latest', 'none'],
};

export const scopes: readonly ConfigScope[] = ['topic', 'broker', 'controller', 'producer', 'consumer'];

/** The topics or processes that have settings in this scope. For brokers the first entry, '', stands for all of them. */
export function owners(views: readonly ConfigView[], scope: ConfigScope): string[] {
  const names = views.filter((view) => view.scope === scope).map(({ of }) => of);
  return scope === 'broker' && names.length > 0 ? ['', ...names] : names;
}

/** The distinct values in effect. A topic's value overrides the cluster's default; brokers may differ from each other. */
export function valuesOf(
  views: readonly ConfigView[],
  { scope, name, default: initial }: ConfigListing,
  of: string,
): string[] {
  const valueIn = (whose: string) =>
    views.find((view) => view.scope === scope && view.of === whose)?.values.find((value) => value.name === name)?.value;
  if (scope === 'topic') return [valueIn(of) ?? valueIn('') ?? initial];
  if (of !== '') return [valueIn(of) ?? initial];
  const all = views.filter((view) => view.scope === scope).map((view) => valueIn(view.of) ?? initial);
  // Racks are shown as one list, with an entry per broker.
  if (name === 'broker.rack') return [all.every((rack) => rack === '') ? '' : all.join(',')];
  return [...new Set(all)];
}

/** Whether the value was set explicitly, even if to the default. */
export function isSet(views: readonly ConfigView[], { scope, name }: ConfigListing, of: string): boolean {
  const ownersViews = views.filter(
    (view) => view.scope === scope && (view.of === of || (of === '' && scope !== 'topic')),
  );
  return ownersViews.some(({ values }) => values.some((value) => value.name === name));
}

/** The story line that changes the setting now, or null if it cannot be changed while running. */
export function lineNow({ scope, name }: ConfigListing, of: string, value: string): string | null {
  const change = `${name}=${value === '' ? '' : quoted(value)}`;
  if (scope === 'topic') return of === '' ? `config cluster ${change}` : `config topic ${of} ${change}`;
  if (of === '' || name === 'broker.rack') return null;
  if (scope === 'broker' || scope === 'controller') return `config process ${of} ${change}`;
  return `config ${scope} ${of} ${change}`;
}

/** The process whose setup line holds the setting; '' for the `cluster` line. */
export function setupLineOwner({ scope }: ConfigListing, of: string): string {
  return scope === 'controller' ? '' : of;
}

/** Racks can only be changed for all brokers together. */
export function isFixed({ name }: ConfigListing, of: string): boolean {
  return name === 'broker.rack' && of !== '';
}

/** Whether each of the search words occurs in one of the texts, ignoring case. */
export function matches(words: string, ...texts: readonly string[]): boolean {
  const text = texts.join(' ').toLowerCase();
  return words
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}
