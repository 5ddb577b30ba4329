// The editors, which are loaded on demand: the dialog "Change the run", with a tab each for the settings and Kafka's
// rules, and the dock's tab with the story text.

import { html, render } from 'lit/html.js';
import { isTabOpen } from '../../src/model/store/dock';
import type { Editing, FailedStory } from '../../src/model/store/intent';
import type { State } from '../../src/model/store/state';
import type { Store } from '../../src/model/store/store';
import { progressBar } from '../../src/panel/notices';
import { changeDetector } from '../../src/panel/widgets';
import { adoptStyle } from '../../src/render/nodes';
import { editorsLabels } from '../../src/text/labels/editors';
import type { StoryError } from '../../types/view';
import { TabbedDialog } from '../shared/modal';
import style from './edit.css?inline';
import { createRulesTab } from './rules_tab';
import { createSettingsTab } from './settings_tab';
import { StoryTab } from './story_tab';

type Tab = Editing['tab'];

export function createEditDialog(root: ShadowRoot, store: Store) {
  const { words } = store;
  /** Null while the dialog is closed. */
  let currentTab: Tab | null = null;
  let drawnProgressPercent: number | null = null;
  const draw = () => dialog.draw(currentTab);
  const onClose = () => store.send({ kind: 'edit', editing: null });
  const showTab = (tab: Tab | null) => {
    currentTab = tab;
    draw();
  };
  const showFailedStory = (text: string, error: StoryError) =>
    store.send({ kind: 'edit-story', failed: { text, error } });
  const tabs = {
    settings: createSettingsTab(store, draw, showFailedStory),
    rules: createRulesTab(store, draw),
  };
  const dialog = new TabbedDialog<Tab>(words, root, {
    ...{ name: 'edit', labels: editorsLabels(words), style, onClose },
    onTabChange: showTab,
    panel: (tab) =>
      html`${progressBar(words, drawnProgressPercent, (intent) => store.send(intent))}${tabs[tab].template()}`,
  });

  return {
    /**
     * `owner` is the topic or process whose settings are to be shown. Each tab marks its first field with `data-first`.
     */
    open({ tab, owner }: Editing): void {
      tabs.settings.discardInput();
      if (owner !== null) tabs.settings.showOwner(owner);
      showTab(tab);
      root.querySelector<HTMLElement>('.edit [data-first]')?.focus();
    },
    /** The dialog covers the page, so it shows the progress of a long run itself. */
    update({ progressPercent }: State): void {
      if (progressPercent === drawnProgressPercent) return;
      drawnProgressPercent = progressPercent;
      draw();
    },
    close: () => showTab(null),
    end: () => dialog.end(),
  };
}

/** Draws the story editor into the dock's element `.story-text`, which is a new one each time that the tab opens. */
export function createStoryEditor(root: ShadowRoot, store: Store) {
  let container: HTMLElement | null = null;
  const hasChanged = changeDetector();
  let shownFailure: FailedStory | null = null;
  const draw = () => {
    if (container?.isConnected) render(editor.template(), container);
  };
  const editor = new StoryTab(store, draw);
  adoptStyle(root, style);

  /** The text follows the run whenever that stands still. */
  function update(): void {
    const { state } = store;
    if (!isTabOpen(state, 'story') || (state.playing !== null && container?.isConnected)) return;
    container = root.querySelector('.story-text');
    if (container === null || !hasChanged(container, state.shownRun?.timeline, state.failedStory)) return;
    const failure = state.failedStory === shownFailure ? null : state.failedStory;
    shownFailure = state.failedStory;
    if (failure === null) editor.open();
    else editor.showFailed(failure.text, failure.error);
    draw();
  }

  return { open: update, update, end() {} };
}
