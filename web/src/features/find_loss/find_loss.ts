// The dialog "Can my settings lose a record?", for the cluster on the stage or for pasted settings. It is the form for
// a search (`LossSearch`) that tries faults until a record is lost.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { FaultKind, LossRequest, LossSource } from '../../engine/plan';
import type { Store } from '../../model/store/store';
import { KAFKA_VERSIONS, type LossSearchStart, PRODUCER_CLIENTS } from '../../model/subjects/software';
import { asOptions, choiceField, dropDown, inputValue } from '../../panel/controls';
import { TabbedDialog } from '../../panel/modal';
import { readTextFiles } from '../../text/file_text';
import { findLossLabels } from '../../text/labels/find_loss';
import style from './find_loss.css?inline';
import { LossSearch } from './loss_search';

// Exported here so that the course's level about this search arrives in the same download.
export { openLossLevel } from './loss_level';

const FAULT_KINDS: FaultKind[] = ['isolate', 'crash', 'power-loss', 'lose-disk'];
const EXAMPLE_PASTE = 'default.replication.factor=3\nmin.insync.replicas=2\nacks=all';

interface Form {
  tab: keyof ReturnType<typeof findLossLabels>['tabs'];
  paste: string;
  /** What was chosen for that paste on the page "Your cluster". */
  facts: LossRequest['facts'];
  /** The producer's acks to search with, for each tab (`stage` or `paste`). '' keeps the configured value. */
  acks: Record<Form['tab'], string>;
  /** The producer's client and the version of Kafka. '' keeps those of the stage or the paste. */
  client: string;
  kafka: string;
  allowedFaults: FaultKind[];
  maxFaults: string;
}

export class FindLossDialog extends TabbedDialog<Form['tab']> {
  readonly #store: Store;
  readonly #search: LossSearch;
  #form: Form = {
    tab: 'stage',
    paste: '',
    facts: undefined,
    acks: { stage: '', paste: '' },
    client: '',
    kafka: '',
    allowedFaults: FAULT_KINDS,
    maxFaults: '3',
  };

  constructor(root: ShadowRoot, store: Store) {
    const onClose = () => store.send({ kind: 'find-loss', request: null });
    const onTabChange = (tab: Form['tab']) => this.#change({ tab });
    super(store.words, root, {
      name: 'loss',
      labels: findLossLabels(store.words),
      style,
      onTabChange,
      onClose,
      panel: () => this.#panel(),
    });
    this.#store = store;
    this.#search = new LossSearch(root, store, {
      redraw: () => this.isShown && this.draw(this.#form.tab),
      close: onClose,
    });
  }

  open({ paste, facts, kafka = '' }: LossSearchStart): void {
    const { shownRun, draft: produceForm } = this.#store.state;
    // Free play has a producer for each value of acks. The search uses the one in the produce form.
    const acks = { ...this.#form.acks, stage: shownRun?.isFreePlay ? produceForm.acks : '' };
    this.#change(paste === undefined ? { acks } : { acks, paste, facts, client: '', kafka, tab: 'paste' });
    this.draw(this.#form.tab);
  }

  override close(): void {
    super.close();
    this.#search.clear();
  }

  /** Changes the form and drops the old result, which also draws the dialog again. */
  #change(change: Partial<Form>): void {
    this.#form = { ...this.#form, ...change };
    this.#search.clear();
  }

  #startSearch(): void {
    const { tab, paste, facts, acks, client, kafka, allowedFaults, maxFaults } = this.#form;
    const position = this.#store.state.shownRun?.position ?? 0;
    const text = tab === 'paste' ? paste : (this.#store.storyText ?? '');
    const source: LossSource = tab === 'paste' ? { kind: 'paste' } : { kind: 'run', position };
    const limits = { allow: allowedFaults, faults: Number(maxFaults), diskFaults: null };
    const software = { ...(client && { client }), ...(kafka && { kafka }), ...(facts && { facts }) };
    void this.#search.run(text, { source, ...limits, ...software, acks: acks[tab] || null });
  }

  #panel(): TemplateResult {
    const labels = findLossLabels(this.#store.words);
    const { tab, acks, client, kafka, allowedFaults, maxFaults } = this.#form;
    const chooseClient = (client: string) => this.#change({ client });
    const unchanged = ['', labels.asConfigured] as const;
    const checkbox = (kind: FaultKind) => {
      const isAllowed = allowedFaults.includes(kind);
      const afterToggle = FAULT_KINDS.filter((other) => (other === kind ? !isAllowed : allowedFaults.includes(other)));
      return html`<label><input type="checkbox" .checked=${isAllowed} ?disabled=${afterToggle.length === 0}
        @change=${() => this.#change({ allowedFaults: afterToggle })} />${labels.kinds[kind]}</label>`;
    };
    return html`<p>${labels.introduction}</p>
      ${tab === 'paste' ? this.#pasteField() : nothing}
      <div class="field"><span>${labels.allowedFaults}</span>
        <div class="loss-kinds" role="group" aria-label=${labels.allowedFaults}>${FAULT_KINDS.map(checkbox)}</div></div>
      <div class="loss-fields">
        ${choiceField(labels.maxFaults, asOptions(['1', '2', '3', '4', '5', '6']), [maxFaults], (maxFaults) =>
          this.#change({ maxFaults }),
        )}
        ${choiceField(labels.acks, [unchanged, ...asOptions(['0', '1', 'all'])], [acks[tab]], (value) =>
          this.#change({ acks: { ...acks, [tab]: value } }),
        )}
        <label class="field"><span>${labels.producerClient}</span>
          ${dropDown(labels.producerClient, [unchanged, ...PRODUCER_CLIENTS], client, chooseClient)}
        </label>
        <label class="field"><span>${labels.kafkaVersion}</span>
          ${dropDown(labels.kafkaVersion, [unchanged, ...KAFKA_VERSIONS], kafka, (kafka) => this.#change({ kafka }))}
        </label>
      </div>
      ${this.#search.view(labels.search, () => this.#startSearch())}`;
  }

  #pasteField(): TemplateResult {
    const labels = findLossLabels(this.#store.words);
    // Dropped text has no files, and is left to the text area.
    const readFiles = async (event: Event, files: FileList | null | undefined) => {
      if (!files?.length) return;
      event.preventDefault();
      this.#change({ paste: await readTextFiles([...files]), facts: undefined });
    };
    return html`<label class="field"><span class="hint">${labels.pasteLabel}</span>
        <textarea class="input" rows="5" wrap="off" spellcheck="false" autocapitalize="off" placeholder=${EXAMPLE_PASTE}
          .value=${this.#form.paste}
          @input=${(event: Event) => this.#change({ paste: inputValue(event), facts: undefined })}
          @drop=${(event: DragEvent) => readFiles(event, event.dataTransfer?.files)}></textarea></label>
      <label class="hint">${labels.openFile}
        <input type="file" multiple
          @change=${(event: Event) => readFiles(event, (event.target as HTMLInputElement).files)} /></label>`;
  }
}
