// The dialog "Can my settings lose a record?", for the cluster on the stage or for pasted settings.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { FaultKind, LossSource } from '../engine/plan';
import type { Store } from '../model/store';
import { asOptions, choiceButtons, inputValue, type Options } from '../panel/controls';
import { TabbedDialog } from '../panel/tabbed_dialog';
import { fileText } from '../text/file_text';
import { lossWords as words } from '../text/find_loss';
import style from './find_loss.css?inline';
import { field, LossSearch, revealResult } from './loss_search';

export { openLevel } from './loss_level';

const tabs = ['stage', 'paste'] as const;
const FAULT_KINDS = ['isolate', 'crash', 'power-loss', 'lose-disk'] as const;
const EXAMPLE = 'default.replication.factor=3\nmin.insync.replicas=2\nacks=all';

interface Form {
  tab: (typeof tabs)[number];
  paste: string;
  /** The producer's acks to search with, for each tab. '' keeps the configured value. */
  acks: Record<Form['tab'], string>;
  allow: FaultKind[];
  faults: string;
}

export class FindLossDialog {
  readonly #root: ShadowRoot;
  readonly #dialog: TabbedDialog<Form['tab']>;
  readonly #search = new LossSearch(() => this.#dialog.draw(this.#isOpen ? this.#form.tab : null));
  #form: Form = { tab: 'stage', paste: '', acks: { stage: '', paste: '' }, allow: [...FAULT_KINDS], faults: '3' };
  readonly #store: Store;
  #isOpen = false;

  constructor(root: ShadowRoot, store: Store) {
    this.#store = store;
    this.#root = root;
    this.#dialog = new TabbedDialog(root, {
      ...{ name: 'loss', tabs, words, style },
      onTabChange: (tab) => this.#change({ tab }),
      onClose: () => this.#store.send({ kind: 'find-loss', request: null }),
      panel: () => this.#panel(),
    });
  }

  open({ paste }: { paste?: string }): void {
    const { shown, draft } = this.#store.state;
    this.#isOpen = true;
    // Free play has a producer for each value of acks. The current one is that of the send button.
    const acks = { ...this.#form.acks, stage: shown?.isFreePlay ? draft.acks : '' };
    this.#change(paste === undefined ? { acks } : { acks, paste, tab: 'paste' });
  }

  close(): void {
    this.#isOpen = false;
    this.#search.clear();
  }

  end(): void {
    this.close();
    this.#dialog.end();
  }

  #change(change: Partial<Form>): void {
    this.#form = { ...this.#form, ...change };
    this.#search.clear();
  }

  readonly #start = async (): Promise<void> => {
    const { tab, paste, acks, allow, faults } = this.#form;
    const position = this.#store.state.shown?.position ?? 0;
    const [text, source]: [string, LossSource] =
      tab === 'paste' ? [paste, { kind: 'paste' }] : [this.#store.storyText ?? '', { kind: 'run', position }];
    await this.#search.run(text, { source, allow, faults: Number(faults), diskFaults: null, acks: acks[tab] || null });
    revealResult(this.#root);
  };

  #panel(): TemplateResult {
    const { tab, acks, allow, faults } = this.#form;
    const acksOptions: Options<string> = [['', words.asConfigured], ...asOptions(['0', '1', 'all'])];
    const checkbox = (kind: FaultKind) =>
      html`<label><input type="checkbox" .checked=${allow.includes(kind)} ?disabled=${allow.length === 1 && allow.includes(kind)}
        @change=${() => this.#change({ allow: FAULT_KINDS.filter((one) => allow.includes(one) !== (one === kind)) })} />${words.kinds[kind]}</label>`;
    const maxFaultOptions = asOptions(['1', '2', '3', '4', '5', '6']);
    const play = (text: string) => {
      this.#store.send({ kind: 'find-loss', request: null });
      this.#store.send({ kind: 'own-story', text, title: words.storyTitle });
    };
    return html`<p>${words.introduction}</p>
      ${tab === 'paste' ? this.#pasteField() : nothing}
      ${field(words.allowedFaults, (label) => html`<div class="loss-kinds" role="group" aria-label=${label}>${FAULT_KINDS.map(checkbox)}</div>`)}
      <div class="loss-fields">
        ${field(words.maxFaults, (label) => choiceButtons(label, maxFaultOptions, [faults], (faults) => this.#change({ faults })))}
        ${field(words.acks, (label) => choiceButtons(label, acksOptions, [acks[tab]], (value) => this.#change({ acks: { ...acks, [tab]: value } })))}
      </div>
      ${this.#search.view(words.search, this.#start, play)}`;
  }

  #pasteField(): TemplateResult {
    const read = async (files: FileList | null | undefined) => {
      const texts = [...(files ?? [])].map(async (file) => fileText(new Uint8Array(await file.arrayBuffer())));
      if (texts.length > 0) this.#change({ paste: (await Promise.all(texts)).join('\n') });
    };
    const dropped = (event: DragEvent) => {
      if (event.dataTransfer?.files.length) event.preventDefault();
      void read(event.dataTransfer?.files);
    };
    return html`<label class="field"><span class="hint">${words.pasteLabel}</span>
        <textarea class="input" rows="5" wrap="off" spellcheck="false" autocapitalize="off" placeholder=${EXAMPLE}
          .value=${this.#form.paste} @input=${(event: Event) => this.#change({ paste: inputValue(event) })} @drop=${dropped}></textarea></label>
      <label class="hint">${words.openFile}
        <input type="file" multiple @change=${({ target }: Event) => read((target as HTMLInputElement).files)} /></label>`;
  }
}
