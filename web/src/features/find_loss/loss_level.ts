// The course's last level: the learner chooses settings, and a search tries faults to make those settings lose a
// record.

import { html, nothing } from 'lit/html.js';
import type { LossRequest } from '../../engine/plan';
import type { Store } from '../../model/store/store';
import { asOptions, button, choiceField } from '../../panel/controls';
import { TabbedDialog } from '../../panel/modal';
import { findLossLabels } from '../../text/labels/find_loss';
import style from './find_loss.css?inline';
import { LossSearch } from './loss_search';

/** Each `value` is changed in place and outlasts the dialog, so that the learner can watch a loss and come back. */
const topicSettings = [
  { name: 'replication-factor', options: ['1', '2', '3'], value: '1' },
  { name: 'min.insync.replicas', options: ['1', '2', '3'], value: '1' },
  { name: 'unclean.leader.election.enable', options: ['false', 'true'], value: 'true' },
];
const acks = { name: 'acks', options: ['0', '1', 'all'], value: '1' };
type Setting = typeof acks;

/** The search may use up to three faults, of which at most one is a lost disk. */
const REQUEST: LossRequest = {
  // The search starts from a story that only sets up a cluster. `startSearch` writes it from the chosen settings.
  source: { kind: 'set-up' },
  // Crashes are left out, because with them three faults break even the intended solution.
  allow: ['isolate', 'lose-disk'],
  faults: 3,
  diskFaults: 1,
  // Null keeps the acks of that story's producer.
  acks: null,
};

const ONLY_TAB = 'level';
const asText = (settings: Setting[]) => settings.map(({ name, value }) => `${name}=${value}`).join(' ');

interface LevelEvents {
  /** Gets the settings that withstood the search. */
  onSolved(settings: string): void;
  /** The learner goes on to the end of the course. */
  onNext(): void;
}

export function openLossLevel(root: ShadowRoot, store: Store, { onSolved, onNext }: LevelEvents): void {
  const { words } = store;
  const labels = findLossLabels(words);
  // The level may have been chosen twice while this script was loading.
  if (root.querySelector('.loss-level') !== null) return;
  const onClose = () => {
    dialog.end();
    search.clear();
  };
  const search = new LossSearch(root, store, { redraw: () => dialog.isShown && dialog.draw(ONLY_TAB), close: onClose });
  const startSearch = async () => {
    const solution = asText([...topicSettings, acks]);
    const story = `cluster brokers=3\ntopic orders ${asText(topicSettings)}\nproducer shop ${asText([acks])}\nrun 2s`;
    await search.run(story, REQUEST);
    if (search.areSettingsSound) onSolved(solution);
  };
  const settingField = (setting: Setting) => {
    const label = setting.name === 'replication-factor' ? labels.copies : setting.name;
    return choiceField(label, asOptions(setting.options), [setting.value], (value) => {
      setting.value = value;
      search.clear();
    });
  };
  // If no loss is found, the settings either solve the level or avoid the loss only by refusing writes.
  const noLossHeadline = () => (search.areSettingsSound ? labels.solved : labels.levelRejectsWrites);
  const finish = () => {
    onClose();
    onNext();
  };
  const closing = () => html`<p>${labels.closingRemark}</p>${button(labels.finish, finish, 'primary')}`;
  const panel = () => html`<p>${labels.task}</p>
    <div class="loss-fields">${[...topicSettings, acks].map(settingField)}</div>
    ${search.view(labels.startSearch, startSearch, noLossHeadline())}
    ${search.areSettingsSound ? closing() : nothing}`;
  const dialog = new TabbedDialog(words, root, {
    name: 'loss-level',
    labels: { title: labels.levelTitle, tabs: labels.levelTabs },
    style,
    onTabChange: () => {},
    onClose,
    panel,
  });
  store.send({ kind: 'pause' });
  dialog.draw(ONLY_TAB);
}
