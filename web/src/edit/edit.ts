// The dialog "Change the run", with a tab each for the settings, Kafka's rules and the story text. It is loaded on
// demand.

import { html } from 'lit/html.js';
import type { StoryError } from '../engine/view';
import type { Editing } from '../model/store/intent';
import type { State } from '../model/store/state';
import type { Store } from '../model/store/store';
import { TabbedDialog } from '../panel/modal';
import { progressBar } from '../panel/notices';
import { editWords as words } from '../text/labels/edit';
import style from './edit.css?inline';
import { createRulesTab } from './rules_tab';
import { createSettingsTab } from './settings_tab';
import { createStoryTab } from './story_tab';

type Tab = Editing['tab'];

export function createEditDialog(root: ShadowRoot, store: Store) {
  /** Null while the dialog is closed. */
  let currentTab: Tab | null = null;
  let drawnProgressPercent: number | null = null;
  const draw = () => dialog.draw(currentTab);
  const onClose = () => store.send({ kind: 'edit', editing: null });
  const showTab = (tab: Tab | null) => {
    currentTab = tab;
    if (tab === 'story') tabs.story.open();
    draw();
  };
  const showFailedStory = (text: string, error: StoryError) => {
    showTab('story');
    tabs.story.showFailed(text, error);
  };
  const tabs = {
    settings: createSettingsTab(store, draw, showFailedStory),
    rules: createRulesTab(store, draw),
    story: createStoryTab(store, draw, onClose),
  };
  const dialog = new TabbedDialog<Tab>(root, {
    ...{ name: 'edit', words, style, onClose },
    onTabChange: showTab,
    panel: (tab) => html`${progressBar(drawnProgressPercent, (intent) => store.send(intent))}${tabs[tab].template()}`,
  });

  return {
    /**
     * `owner` is the topic or process whose settings are to be shown. Each tab marks its first field with `data-first`.
     */
    open({ tab, owner }: Editing): void {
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
