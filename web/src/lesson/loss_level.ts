// The course's last level: the player chooses settings, and the search for a lost record tries to break them.

import { html, nothing } from 'lit/html.js';
import type { LossRequest } from '../engine/plan';
import type { Store } from '../model/store';
import { asOptions, choiceButtons } from '../panel/controls';
import { TabbedDialog } from '../panel/tabbed_dialog';
import { lossWords, levelWords as words } from '../text/find_loss';
import style from './find_loss.css?inline';
import { field, LossSearch, revealResult } from './loss_search';

const OPTIONS = {
  'replication-factor': ['1', '2', '3'],
  'min.insync.replicas': ['1', '2', '3'],
  'unclean.leader.election.enable': ['false', 'true'],
  acks: ['0', '1', 'all'],
};
type Name = keyof typeof OPTIONS;

/** The player's settings. They outlast the dialog, so that the player can watch a loss and come back. */
const chosen: Record<Name, string> = {
  'replication-factor': '1',
  'min.insync.replicas': '1',
  'unclean.leader.election.enable': 'true',
  acks: '1',
};

/** `solved` gets the winning settings. */
export function openLevel(root: ShadowRoot, store: Store, solved: (solution: string) => void): void {
  // It may have been chosen twice while this script was loading.
  if (root.querySelector('.loss-level') !== null) return;
  let isOpen = true;
  const search = new LossSearch(() => isOpen && dialog.draw('level'));
  const close = () => {
    isOpen = false;
    search.clear();
    dialog.draw(null);
    dialog.end();
  };
  const isSolved = ({ outcome } = search) =>
    outcome?.kind === 'not-found' && outcome.neverAcknowledged.length + outcome.refusingWithOneDown.length === 0;
  const start = async () => {
    const settings = Object.entries(chosen).map(([name, value]) => `${name}=${value}`);
    // All settings but the last, `acks`, belong to the topic.
    const setUp = `cluster brokers=3\ntopic orders ${settings.slice(0, -1).join(' ')}\nproducer shop acks=${chosen.acks}\nrun 2s`;
    const allow: LossRequest['allow'] = ['isolate', 'lose-disk'];
    await search.run(setUp, { source: { kind: 'set-up' }, allow, faults: 3, diskFaults: 1, acks: null });
    revealResult(root);
    if (isSolved()) solved(settings.join(' '));
  };
  const play = (text: string) => {
    close();
    store.send({ kind: 'own-story', text, title: lossWords.storyTitle });
  };
  const setting = (name: Name) =>
    field(name === 'replication-factor' ? words.copies : name, (label) =>
      choiceButtons(label, asOptions(OPTIONS[name]), [chosen[name]], (value) => {
        chosen[name] = value;
        search.clear();
      }),
    );
  const dialog: TabbedDialog<'level'> = new TabbedDialog(root, {
    ...{ name: 'loss-level', tabs: ['level'], words, style, onTabChange: () => {}, onClose: close },
    panel: () => html`<p>${words.task}</p>
      <div class="loss-fields">${(Object.keys(OPTIONS) as Name[]).map(setting)}</div>
      ${search.view(words.startSearch, start, play, isSolved() ? words.solved : words.refusesWrites)}
      ${isSolved() ? html`<p>${words.closingRemark}</p>` : nothing}`,
  });
  store.send({ kind: 'pause' });
  dialog.draw('level');
}
