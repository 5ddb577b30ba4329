// The dialog that draws Kafka's metrics over the whole run, so that one sees what a dashboard would have shown.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import { MAX_MOMENTS, MetricHistory, readingTimes, type Series } from '../model/run/metric_history';
import type { ShownRun } from '../model/store/state';
import type { Store } from '../model/store/store';
import { button } from '../panel/controls';
import { TabbedDialog } from '../panel/modal';
import { chartWords as words } from '../text/labels/chart';
import { say } from '../text/messages';
import { formatSeconds } from '../text/quantity';
import style from './metric_charts.css?inline';

type Tab = keyof typeof words.tabs;

const ALERT_METRICS = [
  'UnderReplicatedPartitions',
  'UnderMinIsrPartitionCount',
  'OfflinePartitionsCount',
  'IsrShrinksPerSec',
  'MaxLag',
  'PreferredReplicaImbalanceCount',
];
/** Reading the metrics pauses after this many milliseconds, so that the page stays responsive. */
const SLICE_MS = 30;

export class MetricCharts extends TabbedDialog<Tab> {
  readonly #store: Store;
  #tab: Tab = 'alerts';
  #history: MetricHistory | null = null;
  #isComplete = false;

  constructor(root: ShadowRoot, store: Store) {
    const onClose = () => store.send({ kind: 'metrics', open: false });
    const onTabChange = (tab: Tab) => {
      this.#tab = tab;
      this.draw(tab);
    };
    super(root, { name: 'charts', words, style, onTabChange, onClose, panel: (tab) => this.#panel(tab) });
    this.#store = store;
  }

  /** Reads the metrics at many times of the run, a slice at a time, until that is done or the dialog is closed. */
  async open(): Promise<void> {
    const store = this.#store;
    const history = new MetricHistory();
    this.#history = history;
    const times = store.read(readingTimes) ?? [];
    do {
      const deadline = performance.now() + SLICE_MS;
      while (times.length > 0 && performance.now() < deadline) {
        const time = times.shift() as number;
        store.read((run) => history.read(run, time));
      }
      // Reading moved the engine to other positions, so return it to the position on screen.
      store.refresh();
      this.#isComplete = times.length === 0;
      this.draw(this.#tab);
      await new Promise((resume) => setTimeout(resume));
    } while (this.isShown && this.#history === history && times.length > 0);
  }

  #panel(tab: Tab): TemplateResult {
    const { shownRun } = this.#store.state;
    if (!shownRun || !this.#isComplete) return html`<p role="status">${words.reading}</p>`;
    const all = [...(this.#history?.series.values() ?? [])];
    const charted = tab === 'all' ? all : ALERT_METRICS.flatMap((wanted) => all.filter(({ name }) => name === wanted));
    return html`<p class="quiet">${words.introduction}
      ${shownRun.timeline.moments.length > MAX_MOMENTS ? words.sampled : nothing}</p>
      <ul>${charted.map((series) => this.#chart(series, shownRun))}</ul>`;
  }

  #chart({ mbean, name, meaning, changes }: Series, { timeline: { begin, end }, time }: ShownRun): TemplateResult {
    const peak = changes.reduce((max, change) => ((change.value ?? 0) > (max.value ?? 0) ? change : max));
    const xOf = (micros: number) => (100 * (micros - begin.time)) / Math.max(1, end.time - begin.time);
    // One bar per value, lasting until the next change. The chart is 100 wide; y runs from 0 (the peak) down to 1
    // (zero).
    const bars = changes.map(({ time: from, value }, i) => {
      if (value === null) return '';
      const left = xOf(from);
      const right = xOf(changes[i + 1]?.time ?? end.time);
      const top = 1 - value / (peak.value || 1);
      return `M${left} 1V${top}H${right}V1`;
    });
    const goToPeak = () => {
      this.#store.send({ kind: 'metrics', open: false });
      this.#store.send({ kind: 'go', position: peak.position });
    };
    const value = changes.findLast((change) => change.time <= time)?.value ?? null;
    return html`<li>
      <div class="chart-head"><h3 title=${mbean}>${name}</h3>
        <strong>${words.currentValue({ value })}</strong></div>
      <p class="quiet">${say(meaning)}</p>
      <svg viewBox="0 0 100 1" preserveAspectRatio="none" role="img" aria-label=${changes.map(words.change).join(', ')}>
        <path d=${bars.join('')} /><path class="chart-now" d="M${Math.min(100, xOf(time))} 0V1" />
      </svg>
      <div class="chart-axis"><span>0 s</span>
        ${peak.value ? button(words.goToPeak(peak), goToPeak, 'plain') : words.alwaysZero}
        <span>${formatSeconds(end.time)} s</span></div>
    </li>`;
  }
}
