// The console panel. It shows exactly what Kafka's tools would print at this moment, and explains a field when it is selected.
// `web/src/terminal` renders the prompt into the element reserved here.
// Besides Kafka's tools there are `typed` (the user types commands) and `ran` (a transcript of all commands so far).

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { OutputSpan, Printed } from '../engine/explain';
import { clientsOf, hasReassigned, type OpenConsole } from '../model/console';
import type { Send } from '../model/intent';
import { topicsOf } from '../model/partition_name';
import type { ShownRun, State } from '../model/state';
import { type Tool, toolNames, toolOptions, consoleWords as words } from '../text/console';
import { say } from '../text/messages';
import { pageWords } from '../text/page';
import { asOptions, button, choiceButtons, closeButton, copyText, dropDown } from './controls';

export function consolePanel({ shown, console: open }: State, send: Send): TemplateResult {
  if (shown === null || open === null) return html``;
  const runs = shown.consoleOutput ?? [];
  const isTyped = open.tool === 'typed';
  const onField = (event: Event) => explain(event, send);
  return html`<section class="console ${isTyped ? 'typing' : ''}" part="console" aria-labelledby="console-title" @click=${onField} @focusin=${onField}>
    <div class="console-head">
      <h3 id="console-title">${pageWords.console}</h3>
      ${button(words.copy, (event) => copy(event, send))}
      ${closeButton(words.close, () => send({ kind: 'close-console' }))}
    </div>
    ${toolBar(open, shown, send)}
    ${isTyped ? nothing : liveOutput(runs, open.tool === 'ran')}
    <p class="meaning" role="status">${open.status ?? (isTyped ? '' : hint(open.tool, runs))}</p>
    <div class="terminal"></div>
  </section>`;
}

function liveOutput(runs: readonly Printed[], isTranscript: boolean): TemplateResult {
  return html`${isTranscript ? nothing : html`<code class="prompt">$ ${runs[0]?.command ?? ''}</code>`}
    <pre class="output" tabindex="0" role="group" aria-label=${words.output}>${runs.map(({ command, spans, done }) => [
      isTranscript ? html`<b class="ran">${command}</b>${'\n'}` : nothing,
      ...explainedOutput(spans),
      isTranscript && !done ? html`<i class="quiet">${words.waiting}</i>${'\n'}` : nothing,
    ])}</pre>`;
}

function hint(tool: Tool, runs: readonly Printed[]): string {
  const isEmpty = tool === 'ran' ? runs.length === 0 : runs.every(({ output }) => output === '');
  if (isEmpty) return words.noOutputByTool[tool] ?? words.noOutput;
  const omissions = runs.filter(({ leftOut }) => leftOut > 0).map(({ leftOut }) => words.omittedLines(leftOut));
  return [words.hintByTool[tool] ?? words.hint, ...omissions].join(' ');
}

/** These tools get a button each; the others are in a drop-down list. */
const COMMON_TOOLS: readonly Tool[] = ['describe', 'get-offsets', 'groups describe', 'typed'];

/** The tools that have something to show, and the options of the chosen one. */
function toolBar(open: OpenConsole, { board, timeline, position }: ShownRun, send: Send): TemplateResult {
  const ask = (change: Partial<OpenConsole>) => send({ kind: 'console', view: { ...open, ...change, status: null } });
  const isAvailable: Partial<Record<Tool, boolean>> = {
    'reassign verify': hasReassigned(timeline.acts.filter((act) => act.position <= position)),
    'groups describe': board.groups !== undefined,
    'kafka-transactions list': board.producers.some(({ transaction }) => transaction),
    'describe-quorum': board.quorum !== undefined,
    producer: board.producers.length > 0,
    consumer: board.consumers.length > 0,
  };
  const tools = (Object.entries(toolNames) as [Tool, string][]).filter(([tool]) => isAvailable[tool] ?? true);
  const choose = (tool: Tool | '') => ask({ tool: tool || 'describe', option: '', client: null });
  const common = tools.filter(([tool]) => COMMON_TOOLS.includes(tool));
  const others = tools.filter(([tool]) => !COMMON_TOOLS.includes(tool));
  const topics = ['describe', 'get-offsets', 'reassign generate'].includes(open.tool)
    ? topicsOf(timeline.partitions)
    : [];
  const clients = clientsOf(board, open.tool);
  const options = Object.entries(toolOptions[open.tool] ?? {});
  return html`<div class="console-tools">
    ${choiceButtons(words.tool, common, [open.tool], choose)}
    ${dropDown(words.otherTool, [['', words.moreTools], ...others], COMMON_TOOLS.includes(open.tool) ? '' : open.tool, choose)}
    ${topics.length > 1 ? dropDown(words.topic, [['', words.everyTopic], ...asOptions(topics)], open.topic ?? '', (topic) => ask({ topic: topic || null })) : nothing}
    ${clients.length > 1 ? dropDown(words.client, asOptions(clients), open.client ?? clients[0] ?? '', (client) => ask({ client })) : nothing}
    ${options.length > 0 ? dropDown(words.option, options, open.option, (option) => ask({ option })) : nothing}
  </div>`;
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

/** Shows the meaning of the clicked or focused field. */
function explain(event: Event, send: Send): void {
  const { meaning } = (event.target as HTMLElement).dataset;
  if (meaning !== undefined) send({ kind: 'console-status', words: meaning });
}

async function copy(event: Event, send: Send): Promise<void> {
  const output = (event.currentTarget as HTMLElement).closest('.console')?.querySelector('.output, .transcript');
  if (!output) return;
  const parts = output.matches('.output') ? [output] : [...(output.parentElement?.querySelectorAll('b, pre') ?? [])];
  const text = parts.map((part) => (part.matches('b') ? `$ ${part.textContent}\n` : part.textContent)).join('');
  const isCopied = await copyText(text);
  if (!isCopied) getSelection()?.selectAllChildren(output);
  send({ kind: 'console-status', words: isCopied ? words.copied : words.notCopied });
}
