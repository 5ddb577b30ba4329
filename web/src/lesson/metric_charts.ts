// The dialog that draws Kafka's metrics over the whole run, so that one sees what a dashboard would have shown.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { MAX_MOMENTS, MetricHistory, readingTimes, type Series } from '../model/metric_history';
import type { ShownRun } from '../model/state';
import type { Store } from '../model/store';
import { TabbedDialog } from '../panel/tabbed_dialog';
import { say } from '../text/messages';
import { chartWords as words } from '../text/metrics';
import { formatSeconds } from '../text/quantity';
import style from './metric_charts.css?inline';

const tabs = ['alerts', 'all'] as const;
type Tab = (typeof tabs)[number];

const WORTH_AN_ALERT = [
  'UnderReplicatedPartitions',
  'UnderMinIsrPartitionCount',
  'OfflinePartitionsCount',
  'IsrShrinksPerSec',
  'MaxLag',
  'PreferredReplicaImbalanceCount',
];
/** Reading the metrics pauses after this many milliseconds, so that the page stays responsive. */
const SLICE_MS = 30;

export class MetricCharts {
  readonly #dialog: TabbedDialog<Tab>;
  #tab: Tab = 'alerts';
  readonly #store: Store;
  /** Null while the dialog is closed. */
  #history: MetricHistory | null = null;
  #isComplete = false;

  constructor(root: ShadowRoot, store: Store) {
    this.#store = store;
    this.#dialog = new TabbedDialog(root, {
      ...{ name: 'charts', tabs, words, style },
      onTabChange: (tab) => {
        this.#tab = tab;
        this.#dialog.draw(tab);
      },
      onClose: () => this.#store.send({ kind: 'metrics', open: false }),
      panel: (tab) => this.#panel(tab),
    });
  }

  async open(): Promise<void> {
    const [store, history] = [this.#store, new MetricHistory()];
    this.#history = history;
    const times = store.read(readingTimes) ?? [];
    while (this.#history === history && times.length > 0) {
      const deadline = performance.now() + SLICE_MS;
      do {
        const time = times.shift() as number;
        store.read((run) => history.read(run, time));
      } while (times.length > 0 && performance.now() < deadline);
      // Reading moved the engine away from the position on screen.
      store.refresh();
      this.#isComplete = times.length === 0;
      this.#dialog.draw(this.#tab);
      await new Promise((resume) => setTimeout(resume));
    }
  }

  close(): void {
    this.#history = null;
    this.#dialog.draw(null);
  }

  end(): void {
    this.#history = null;
    this.#dialog.end();
  }

  #panel(tab: Tab): TemplateResult {
    const shown = this.#store.state.shown;
    if (!shown || !this.#isComplete) return html`<p role="status">${words.reading}</p>`;
    const all = this.#history?.series ?? [];
    const chosen = tab === 'all' ? all : WORTH_AN_ALERT.flatMap((wanted) => all.filter(({ name }) => name === wanted));
    return html`<p class="quiet">${words.introduction} ${shown.timeline.moments.length > MAX_MOMENTS ? words.sampled : nothing}</p>
      <ul>${chosen.map((series) => this.#chart(series, shown))}</ul>`;
  }

  #chart({ mbean, name, meaning, changes }: Series, { timeline: { begin, end }, time }: ShownRun): TemplateResult {
    const peak = changes.reduce((most, change) => ((change.value ?? 0) > (most.value ?? 0) ? change : most));
    const x = (at: number) => (100 * (at - begin.time)) / Math.max(1, end.time - begin.time);
    // One SVG rectangle per value, lasting until the next change. The chart is 100 wide and 1 high; the peak fills it.
    const bars = changes.map(({ time: from, value }, i) =>
      value === null ? '' : `M${x(from)} 1V${1 - value / (peak.value || 1)}H${x(changes[i + 1]?.time ?? end.time)}V1`,
    );
    const goToPeak = () => {
      this.#store.send({ kind: 'metrics', open: false });
      this.#store.send({ kind: 'go', position: peak.position });
    };
    return html`<li>
      <div class="chart-head"><h3 title=${mbean}>${name}</h3>
        <strong>${words.currentValue(changes.findLast((change) => change.time <= time)?.value ?? null)}</strong></div>
      <p class="quiet">${say(meaning)}</p>
      <svg viewBox="0 0 100 1" preserveAspectRatio="none" role="img" aria-label=${words.description(changes)}>
        <path d=${bars.join('')} /><path class="chart-now" d="M${Math.min(100, x(time))} 0V1" />
      </svg>
      <div class="chart-axis"><span>0 s</span>
        ${peak.value ? html`<button type="button" class="plain" @click=${goToPeak}>${words.goToPeak(peak.value, peak.time)}</button>` : words.alwaysZero}
        <span>${formatSeconds(end.time)} s</span></div>
    </li>`;
  }
}
