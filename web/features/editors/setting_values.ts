// Reads the current values of settings. A setting's owner is a topic or a process.
// A `ConfigView` lists what is set explicitly for one owner, named in its field `of`.

import type { ConfigListing, ConfigScope, ConfigView } from '../../types/view';

/** The owner that stands for the whole cluster: the default for all topics, or all brokers together. */
const CLUSTER = '';

/**
 * The owners in a scope. For topics and brokers the first is `CLUSTER`; among topics it has a view of its own already.
 */
export function ownersIn(views: readonly ConfigView[], scope: ConfigScope): string[] {
  const names = views.filter((view) => view.scope === scope).map(({ of }) => of);
  return scope === 'broker' && names.length > 0 ? [CLUSTER, ...names] : names;
}

/** The client library of a producer, which decides what settings it has. */
export function clientOf(views: readonly ConfigView[], owner: string | undefined): string {
  const producer = views.find((view) => view.scope === 'producer' && view.of === owner);
  return producer?.values.find(({ name }) => name === 'client')?.value ?? 'java';
}

/** The explicit value for each process or topic that `owner` stands for; undefined where there is none. */
function explicitValues(views: readonly ConfigView[], { scope, name }: ConfigListing, owner: string) {
  const inScope = views.filter((view) => view.scope === scope);
  const meansAllProcesses = owner === CLUSTER && scope !== 'topic';
  const viewsOfOwner = meansAllProcesses ? inScope : [inScope.find((view) => view.of === owner)];
  return viewsOfOwner.map((view) => view?.values.find((value) => value.name === name)?.value);
}

/**
 * The distinct values in effect. A topic's value overrides the cluster's default; brokers may differ from each other.
 */
export function effectiveValues(views: readonly ConfigView[], setting: ConfigListing, owner: string): string[] {
  const [clusterDefault] = setting.scope === 'topic' ? explicitValues(views, setting, CLUSTER) : [];
  const values = explicitValues(views, setting, owner).map((value) => value ?? clusterDefault ?? setting.default);
  // Racks are shown as one list, with an entry per broker.
  if (setting.name === 'broker.rack') return [values.every((rack) => rack === '') ? '' : values.join(',')];
  return [...new Set(values)];
}

/** The views as they will be once the controller has accepted the pending changes. */
export function withPendingChanges(views: readonly ConfigView[]): ConfigView[] {
  return views.map(({ values, pending = [], ...view }) => {
    const unchanged = values.filter(({ name }) => !pending.some((change) => change.name === name));
    return { ...view, values: [...unchanged, ...pending.filter(({ value }) => value !== '')] };
  });
}

/** Whether a change is pending, be it the owner's own or one of the default that it inherits. */
export function hasPendingChange(views: readonly ConfigView[], setting: ConfigListing, owner: string): boolean {
  const owners = isSetExplicitly(views, setting, owner) ? [owner] : [owner, CLUSTER];
  const sources = views.filter(({ scope, of }) => scope === setting.scope && owners.includes(of));
  return sources.some(({ pending }) => pending?.some(({ name }) => name === setting.name));
}

/** True even if the value that was set equals the default. */
export function isSetExplicitly(views: readonly ConfigView[], setting: ConfigListing, owner: string): boolean {
  return explicitValues(views, setting, owner).some((value) => value !== undefined);
}

/** Whose line at the top of the story declares the setting: the owner's, but for a controller the `cluster` line. */
export function setupLineOwner({ scope }: ConfigListing, owner: string): string {
  return scope === 'controller' ? CLUSTER : owner;
}
