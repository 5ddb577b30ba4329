// The dialog for settings, rules and story text. It is loaded on demand, and its only state is input not yet applied.

import { html } from 'lit/html.js';
import type { Editing } from '../model/intent';
import type { State } from '../model/state';
import type { Store } from '../model/store';
import { progress } from '../panel/progress';
import { TabbedDialog } from '../panel/tabbed_dialog';
import { editWords as words } from '../text/edit';
import style from './edit.css?inline';
import { Rules } from './rules';
import { Settings } from './settings';
import { StoryText } from './story';

type Tab = Editing['tab'];

export class EditDialog {
  readonly #root: ShadowRoot;
  readonly #dialog: TabbedDialog<Tab>;
  readonly #panels: { settings: Settings; rules: Rules; story: StoryText };
  #tab: Tab | null = null;
  #runProgress: State['opening'] = null;

  constructor(root: ShadowRoot, store: Store) {
    const closed = () => store.send({ want: 'edit', editing: null });
    this.#root = root;
    this.#panels = {
      settings: new Settings(store, this.#draw, (text, error) => {
        this.#showTab('story');
        this.#panels.story.turnTo(text, error);
        this.#draw();
      }),
      rules: new Rules(store, this.#draw),
      story: new StoryText(store, this.#draw, closed),
    };
    this.#dialog = new TabbedDialog(root, {
      ...{ name: 'edit', tabs: ['settings', 'rules', 'story'], words, style, closed },
      turn: (tab) => this.#showTab(tab),
      panel: (tab) => html`${progress(this.#runProgress, (intent) => store.send(intent))}${this.#panels[tab].draw()}`,
    });
  }

  open({ tab, of }: Editing): void {
    if (of !== null) this.#panels.settings.turnTo(of);
    this.#showTab(tab);
    this.#root.querySelector<HTMLElement>('.edit [data-first]')?.focus();
  }

  /** The dialog covers the page, so it shows the progress of a long run itself. */
  update({ opening }: State): void {
    if (opening === this.#runProgress) return;
    this.#runProgress = opening;
    this.#draw();
  }

  close(): void {
    this.#showTab(null);
  }

  end(): void {
    this.#dialog.end();
  }

  #showTab(tab: Tab | null): void {
    this.#tab = tab;
    if (tab === 'story') this.#panels.story.open();
    this.#draw();
  }

  readonly #draw = (): void => this.#dialog.draw(this.#tab);
}
