// What Kafka's command line would print at this moment, letter for letter. Each field opens its meaning. The prompt below
// is drawn by the room `terminal`, into the place kept for it here.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { OutputSpan, Printed } from '../engine/explain';
import { clientsOf, type OpenConsole, options, toolsOf } from '../model/console';
import type { Send } from '../model/intent';
import type { State } from '../model/state';
import { consoleWords, optionName } from '../text/console';
import { say } from '../text/messages';
import { page } from '../text/page';
import type { Tool } from '../text/tools';
import { icon } from './icon';

export function consolePanel({ shown, console: open }: State, send: Send): TemplateResult {
  if (shown === null || open === null) return html``;
  const runs = shown.printed ?? [];
  const isTyped = open.tool === 'typed';
  const says = (event: Event) => explain(event, send);
  return html`<section class="console ${isTyped ? 'typing' : ''}" part="console" aria-labelledby="console-title" @click=${says} @focusin=${says}>
    <div class="console-head">
      <h3 id="console-title">${page.console}</h3>
      ${choices(open, shown, send)}
      <button type="button" class="quiet-button" @click=${(event: Event) => copy(event, send)}>${consoleWords.copy}</button>
      <button type="button" class="plain icon-button" aria-label=${consoleWords.close} @click=${() => send({ want: 'close-console' })}>${icon('close')}</button>
    </div>
    ${isTyped ? nothing : liveOutput(runs, open.tool === 'ran')}
    <p class="meaning" role="status">${open.said ?? (isTyped ? '' : hint(open.tool, runs))}</p>
    <div class="terminal"></div>
  </section>`;
}

function liveOutput(runs: readonly Printed[], isTranscript: boolean): TemplateResult {
  return html`${isTranscript ? nothing : html`<code class="prompt">${runs[0]?.command ?? ''}</code>`}
    <pre class="output" tabindex="0" role="group" aria-label=${consoleWords.output}>${runs.map(
      ({ command, spans, done }) => [
        isTranscript ? html`<b class="ran">${command}</b>${'\n'}` : nothing,
        ...explainedOutput(spans),
        isTranscript && !done ? html`<i class="quiet">${consoleWords.waiting}</i>${'\n'}` : nothing,
      ],
    )}</pre>`;
}

function hint(tool: Tool, runs: readonly Printed[]): string {
  const isEmpty = tool === 'ran' ? runs.length === 0 : runs.every(({ output }) => output === '');
  if (isEmpty) return consoleWords.nothing[tool] ?? consoleWords.nothingAtAll;
  const cut = runs.filter(({ leftOut }) => leftOut > 0).map(({ leftOut }) => consoleWords.leftOut(leftOut));
  return [consoleWords.hintOf[tool] ?? consoleWords.hint, ...cut].join(' ');
}

function choices(open: OpenConsole, { board, timeline, position }: NonNullable<State['shown']>, send: Send) {
  const acts = timeline.acts.filter((act) => act.position <= position);
  const ask = (change: Partial<OpenConsole>) => send({ want: 'console', of: { ...open, ...change, said: null } });
  const topics = [...new Set(board.partitions.map(({ topic }) => topic))];
  const clients = clientsOf(board, open.tool);
  const ofTool = options[open.tool];
  return html`${select(
    consoleWords.tool,
    toolsOf(board, acts).map((tool) => [tool, consoleWords.tools[tool]]),
    open.tool,
    (tool) => ask({ tool: tool as Tool, option: '', client: null }),
  )}${
    open.tool === 'describe' || open.tool === 'get-offsets' || open.tool === 'reassign generate'
      ? select(
          consoleWords.topic,
          [['', consoleWords.everyTopic], ...topics.map((topic): [string, string] => [topic, topic])],
          open.topic ?? '',
          (topic) => ask({ topic: topic === '' ? null : topic }),
        )
      : nothing
  }${
    clients.length > 0
      ? select(
          consoleWords.client,
          clients.map((name) => [name, name]),
          open.client ?? clients[0] ?? '',
          (client) => ask({ client }),
        )
      : nothing
  }${
    ofTool.length > 0
      ? select(
          consoleWords.option,
          ofTool.map((option) => [option, optionName(open.tool, option)]),
          open.option,
          (option) => ask({ option }),
        )
      : nothing
  }`;
}

function select(
  label: string,
  entries: readonly (readonly [string, string])[],
  chosen: string,
  choose: (value: string) => void,
): TemplateResult {
  return html`<span class="field"><select aria-label=${label}
      @change=${(event: Event) => choose((event.target as HTMLSelectElement).value)}>
      ${entries.map(([value, name]) => html`<option value=${value} .selected=${value === chosen}>${name}</option>`)}
    </select></span>`;
}

/** No whitespace between the spans: together they are the exact output. */
export function explainedOutput(spans: readonly OutputSpan[]): (string | TemplateResult)[] {
  return spans.map((span) => {
    const meaning = span.meaning === null ? null : say(span.meaning);
    return meaning === null
      ? span.text
      : html`<button type="button" class="printed" title=${meaning} data-meaning=${meaning}>${span.text}</button>`;
  });
}

/** What the field under a click, or with the focus, means. */
function explain(event: Event, send: Send): void {
  const { meaning } = (event.target as HTMLElement).dataset;
  if (meaning !== undefined) send({ want: 'console-says', words: meaning });
}

async function copy(event: Event, send: Send): Promise<void> {
  const output = (event.currentTarget as HTMLElement).closest('.console')?.querySelector('.output, .transcript');
  if (!output) return;
  const parts = output.matches('.output') ? [output] : [...(output.parentElement?.querySelectorAll('b, pre') ?? [])];
  const text = parts.map((part) => (part.matches('b') ? `$ ${part.textContent}\n` : part.textContent)).join('');
  try {
    await navigator.clipboard.writeText(text);
    send({ want: 'console-says', words: consoleWords.copied });
  } catch {
    getSelection()?.selectAllChildren(output);
    send({ want: 'console-says', words: consoleWords.notCopied });
  }
}
