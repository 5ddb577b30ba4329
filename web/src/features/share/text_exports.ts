// The exports as plain text and as a Mermaid sequence diagram. The engine chooses their lines; here they are worded and
// escaped.

import { html, nothing } from 'lit/html.js';
import type { Arg, DiagramLine } from '../../engine/explain';
import { button } from '../../panel/controls';
import { shareLabels } from '../../text/labels/share';
import type { Words } from '../../text/words';
import { checkbox, type Form, type Output } from './output';
import { replaceUnsafeCharacters } from './picture/markup';
import type { SharedRun } from './shared_run';

/** A row of a note in the diagram: up to 44 characters that end with a whole word, or else one longer word. */
const NOTE_ROW = /\S.{0,43}(?= |$)|\S+/g;
const MICROS_PER_SECOND = 1e6;

export function textOutput(form: Form, shared: SharedRun, format: 'text' | 'diagram'): Output {
  const { words, choices, choose } = form;
  const labels = shareLabels(words);
  const { begin, end, captionStart, now } = shared.times;
  const text = shared.exportRange(choices.from, choices.to, (session, first, last) =>
    format === 'text'
      ? formatEventLog(words, shared.title, session.exportText(first, last))
      : formatMermaid(words, shared.title, session.exportDiagram(first, last, choices.withRoutineMessages)),
  );
  const timeField = (name: 'from' | 'to') => {
    const onChange = (event: Event) => {
      const micros = Math.round((event.target as HTMLInputElement).valueAsNumber * MICROS_PER_SECOND);
      if (Number.isFinite(micros)) choose({ [name]: Math.min(end, Math.max(begin, micros)) });
    };
    return html`<label class="share-field">${labels[name]}
      <input class="input" type="number" step="any" min=${begin / MICROS_PER_SECOND} max=${end / MICROS_PER_SECOND}
        .value=${String(choices[name] / MICROS_PER_SECOND)} @change=${onChange} /> ${labels.seconds}</label>`;
  };
  const fields = [
    timeField('from'),
    timeField('to'),
    button(labels.sinceCaption, () => choose({ from: captionStart, to: now })),
    button(labels.wholeRun, () => choose({ from: begin, to: end })),
    format === 'diagram' ? checkbox(form, 'withRoutineMessages', labels.includeRoutineTraffic) : nothing,
  ];
  return { text, error: text === '' && labels.emptyInterval, form: fields };
}

export function formatEventLog(words: Words, title: string, lines: readonly Arg[]): string {
  if (lines.length === 0) return '';
  return `${[title, ...lines.map(words.say)].map(replaceUnsafeCharacters).join('\n').trim()}\n`;
}

export function formatMermaid(words: Words, title: string, lines: readonly DiagramLine[]): string {
  if (lines.length === 0) return '';
  const statements = lines.map(({ statement, text, wraps }) => {
    const rows = wraps ? (words.say(text).replace(/\s+/g, ' ').match(NOTE_ROW) ?? []) : [words.say(text)];
    return `    ${statement}${rows.map(escapeMermaid).join('<br/>')}\n`;
  });
  // A JSON string is also a valid YAML string.
  return `---\ntitle: ${JSON.stringify(replaceUnsafeCharacters(title))}\n---\nsequenceDiagram\n${statements.join('')}`;
}

/** Writes all but plain words as Mermaid entities, so that no text can end its line or start a statement. */
function escapeMermaid(text: string): string {
  return replaceUnsafeCharacters(text).replace(/[^\p{L}\p{N} ,.()=→–-]/gu, (char) => `#${char.codePointAt(0)};`);
}
