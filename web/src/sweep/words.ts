// What a sweep's figure says about a moment and a bar.

import type { SweepBar, SweepReport, SweepStretch } from '../engine/explain';
import { sweepWords as words } from '../text/labels/sweep';
import { markSpans, outcomeSpans } from './axis';

/** A bar of a story that compares no settings has no label of its own. */
export const barLabel = ({ label }: SweepBar): string => label || words.outcomeLabel;

/** Labels often differ only in a value at their end, so only the part before it may be shortened. */
export function splitLabel(label: string): [name: string, value: string] {
  const value = label.match(/=\S{1,8}$/)?.[0] ?? '';
  return [label.slice(0, label.length - value.length), value];
}

export const outcomeWord = ({ outcome }: Pick<SweepStretch, 'outcome'>): string => words.outcomes[outcome];

export function verdictOf({ outcome, reason, record, count }: SweepStretch): { headline: string; text: string } {
  const sentence = words.reason({ reason, record });
  // The other safe records are not worth a sentence.
  const others = outcome === 'safe' ? 0 : count - 1;
  return { headline: words.verdicts[outcome], text: others > 0 ? words.withOthers({ sentence, others }) : sentence };
}

/** The time, and the last mark before it. */
export function momentText(report: SweepReport, bar: SweepBar, time: number): string {
  const mark = markSpans(report, bar).findLast(({ from }) => from <= time);
  return mark ? words.afterMark({ time, mark: mark.text }) : words.after({ time });
}

/** The whole bar, for a reader who cannot see it. */
export function barText(report: SweepReport, bar: SweepBar): string {
  const spans = outcomeSpans(report, bar).map((span) => {
    return words.span({ outcome: outcomeWord(span), from: span.from, to: Math.min(span.to, report.over) });
  });
  return words.bar({ label: barLabel(bar), spans });
}
