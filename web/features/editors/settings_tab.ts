// The settings tab. It has a section for each scope (topic, broker, …), which shows the settings of one owner: a topic,
// a process, or with '' the whole cluster.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { ConfigOwner } from '../../src/model/store/intent';
import type { Store } from '../../src/model/store/store';
import { choiceButtons, collapsible, dropDown } from '../../src/panel/widgets';
import { editorsLabels } from '../../src/text/labels/editors';
import type { Words } from '../../src/text/words';
import type { ConfigListing, ConfigScope, ConfigView, OtherConfig, StoryError } from '../../types/view';
import { ownerName } from './labels';
import { matchesQuery, searchField } from './search';
import { type FormHost, SettingForm } from './setting_form';
import { clientOf, ownersIn } from './setting_values';

const SCOPES = ['topic', 'broker', 'controller', 'producer', 'consumer'] as const;

/**
 * The settings that are never collapsed, keyed by scope and name, with values to suggest. With `[]`, its own choices
 * are offered.
 */
const COMMON_SETTINGS: Readonly<Record<string, readonly string[]>> = {
  'topic min.insync.replicas': ['1', '2', '3'],
  'topic unclean.leader.election.enable': [],
  'broker replica.lag.time.max.ms': ['5000', '10000', '30000'],
  'controller kafka': [],
  'controller broker.session.timeout.ms': ['3000', '9000', '18000'],
  'controller auto.leader.rebalance.enable': [],
  'producer client': [],
  'producer acks': [],
  'producer enable.idempotence': [],
  'producer linger.ms': ['0', '5', '100'],
  'consumer isolation.level': [],
  'consumer auto.offset.reset': ['earliest', 'latest', 'none'],
};

/** The most names that the note on settings which are not modelled lists. */
const MAX_NOT_MODELLED = 12;

/** Says of each of these settings of Kafka that the model has it by another name, or lacks it. */
function otherSettingNotes(words: Words, settings: readonly OtherConfig[]): string[] {
  const labels = editorsLabels(words);
  const notes = settings.flatMap(({ name, defaultOf }) =>
    defaultOf === null ? [] : [labels.defaultOf({ name, setting: defaultOf })],
  );
  const names = settings.filter(({ defaultOf }) => defaultOf === null).map(({ name }) => name);
  if (names.length > MAX_NOT_MODELLED) names.splice(MAX_NOT_MODELLED, names.length, '…');
  return names.length === 0 ? notes : [...notes, labels.notModelled({ names: names.join(', ') })];
}

/** `openInEditor` switches to the story tab, and shows there a changed story that has failed to run. */
export function createSettingsTab(
  store: Store,
  redraw: () => void,
  openInEditor: (text: string, error: StoryError) => void,
) {
  const { words } = store;
  const labels = editorsLabels(words);
  let forms: Record<string, SettingForm> = {};
  const formHost: FormHost = { showStatus: (status) => update({ status }), openInEditor };
  /** What the user has chosen to see. `owners` has the chosen owner for each scope. */
  const view = { query: '', scope: 'all' as ConfigScope | 'all', owners: {} as Record<string, string>, status: '' };

  /** Changes what is shown. The status message lasts until the next change. */
  function update(change: Partial<typeof view> = {}): void {
    Object.assign(view, { status: '' }, change);
    redraw();
  }

  /** Shows the settings of one topic or process. */
  function showOwner({ scope, of: owner }: ConfigOwner): void {
    update({ query: '', scope, owners: { ...view.owners, [scope]: owner } });
  }

  /** Drops what was not applied, so that each setting shows its value when the dialog opens again. */
  function discardInput(): void {
    forms = {};
    view.status = '';
  }

  function template(): TemplateResult {
    const configs = store.read((run, { shownRun }) => shownRun && run.session.configsAt(shownRun.position)) ?? [];
    const client = clientOf(configs, shownOwner('producer', configs));
    const inEnglish = store.read(({ engine }) => engine.configs(client)) ?? [];
    const listings = inEnglish.map((it) => ({ ...it, meaning: words.translated(it.meaning, it.meaningId) }));
    const inScope = listings.filter(({ scope }) => view.scope === 'all' || view.scope === scope);
    const others = view.query.trim() === '' ? [] : (store.read(({ engine }) => engine.otherConfigs()) ?? []);
    const otherMatches = others.filter(({ name }) => matchesQuery(view.query, name));
    const matches = inScope.filter(
      ({ name, meaning }) =>
        matchesQuery(view.query, name, meaning) || otherMatches.some(({ defaultOf }) => defaultOf === name),
    );
    const scopeOptions = (['all', ...SCOPES] as const).map((scope) => [scope, labels.scopes[scope]] as const);
    return html`<div class="edit-ways">
        ${choiceButtons(labels.scopeSelector, scopeOptions, [view.scope], (scope) => update({ scope }))}
        ${searchField(labels.search, view.query, (query) => update({ query }))}
      </div>
      <p class="edit-status" role="status">${view.status}</p>
      ${matches.length + otherMatches.length === 0 ? html`<p class="quiet">${labels.noMatch}</p>` : nothing}
      ${SCOPES.map((scope) => section(scope, matches, configs))}
      ${otherSettingNotes(words, otherMatches).map((note) => html`<p class="quiet edit-other">${note}</p>`)}`;
  }

  function shownOwner(scope: ConfigScope, configs: readonly ConfigView[]): string | undefined {
    const owners = ownersIn(configs, scope);
    // Until the user picks an owner, show the first topic (index 0 is the cluster's default), or else the first entry.
    const firstTopic = scope === 'topic' ? owners[1] : undefined;
    return owners.find((owner) => owner === view.owners[scope]) ?? firstTopic ?? owners[0];
  }

  function section(scope: ConfigScope, matches: readonly ConfigListing[], configs: readonly ConfigView[]): unknown {
    const settings = matches.filter((setting) => setting.scope === scope);
    if (settings.length === 0) return nothing;
    const owner = shownOwner(scope, configs);
    const title = html`<h3 id="settings-${scope}">${labels.scopes[scope]}</h3>`;
    if (owner === undefined)
      return html`<div class="edit-group-head">${title}<p class="quiet">${labels.noOwner[scope]}</p></div>`;
    const ownerOptions = ownersIn(configs, scope).map((owner) => [owner, ownerName(words, scope, owner)] as const);
    const chooseOwner = (chosen: string) => update({ owners: { ...view.owners, [scope]: chosen } });
    const folded = view.query === '' ? settings.filter(({ name }) => !(`${scope} ${name}` in COMMON_SETTINGS)) : [];
    const formFor = (setting: ConfigListing) => {
      const key = `${scope} ${owner} ${setting.name} ${clientOf(configs, owner)}`;
      const presets = COMMON_SETTINGS[`${scope} ${setting.name}`] ?? [];
      forms[key] ??= new SettingForm(store, formHost, setting, owner, presets);
      return forms[key].template(configs);
    };
    return html`<section class="edit-group" aria-labelledby="settings-${scope}">
      <div class="edit-group-head">
        ${title}${dropDown(labels.ownerSelector[scope], ownerOptions, owner, chooseOwner)}
        <p class="quiet">${scope === 'topic' ? labels.dynamicNote : labels.staticNote}</p>
      </div>
      ${settings.filter((setting) => !folded.includes(setting)).map(formFor)}
      ${
        folded.length === 0
          ? nothing
          : collapsible(labels.moreSettings({ count: folded.length })[scope], folded.map(formFor))
      }
    </section>`;
  }

  return { template, showOwner, discardInput };
}
