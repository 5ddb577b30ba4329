// Chooses texts about playback: what it skips, what comes next, and what screen readers hear. Times are in µs.

import type { LogLine } from '../../types/explain';
import type { ActView } from '../../types/view';
import { labelFor } from './label_file';
import { momentLabels } from './labels/moment';
import { timeLabels } from './labels/time';
import { formatSeconds } from './quantity';
import type { CaptionText, Words } from './words';

/** Summarises a burst of similar events: "24 × connection lost, within 12.6 s". */
export function eventBurstNote(words: Words, burst: { kind: string; count: number; durationMicros: number }): string {
  const event = labelFor(momentLabels(words), burst.kind) ?? burst.kind;
  return timeLabels(words).eventBurst({ count: burst.count, event, micros: burst.durationMicros });
}

/** For example "crash broker 1" or "stop controllers 1 and 2". Null for a command that does not act on processes. */
export function describeProcessAct(
  words: Words,
  { command, processes }: Pick<ActView, 'command' | 'processes'>,
): string | null {
  return labelFor(timeLabels(words).processActs({ processes: processNames(words, processes) }), command) ?? null;
}

/** The same act as a moment of the timeline, such as "broker 1 crashed". */
export function describeProcessMoment(
  words: Words,
  { command, processes }: Pick<ActView, 'command' | 'processes'>,
): string | null {
  return labelFor(timeLabels(words).processMoments({ processes: processNames(words, processes) }), command) ?? null;
}

function processNames(words: Words, processes: readonly string[]): string {
  const labels = timeLabels(words);
  if (processes.length > 3) return labels.processCount({ count: processes.length });
  const areControllers = processes.length > 1 && processes.every((node) => /^c\d+$/.test(node));
  if (areControllers) return labels.controllers({ ids: processes.map((node) => node.slice(1)) });
  return words.joinWithAnd(processes.map(words.nodeName));
}

/** What a caption adds to the one that screen readers heard last: under the same headline, its new sentences. */
export function captionNews({ headline, text }: CaptionText, heard: CaptionText | null): string {
  if (headline !== heard?.headline) return `${headline} ${text}`;
  const sentences = text.split(/(?<=[.?!] |[。？！])/);
  return sentences.filter((sentence) => !heard.text.includes(sentence.trim())).join('');
}

/** What screen readers announce after a step, a jump or a pause. It is empty if there is only the time to tell. */
export function spokenMoment(words: Words, time: number, news: string, lines: readonly LogLine[]): string {
  const events = lines.map(
    ({ partition, message }) => (partition === null ? '' : `${partition}: `) + words.say(message),
  );
  const told = [news, ...events].join(' ').trim();
  return told && `${formatSeconds(time)} s. ${told}`;
}
