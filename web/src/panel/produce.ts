// The form that produces a record.

import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Draft, Send } from '../model/intent';
import { MAX_CHOICES, partitionNumbersOf, topicsOf } from '../model/partition_name';
import type { State } from '../model/state';
import { define } from '../text/glossary';
import { produceWords as words } from '../text/page';
import { asOptions, choiceButtons, collapsible, inputValue, dropDown } from './controls';
import { term } from './terms';

/** `hiddenClass` is the CSS class that hides the form while another tab is open. */
export function produce({ shown, draft, draftError }: State, hiddenClass: string, send: Send): TemplateResult {
  const change = (change: Partial<Draft>) => send({ kind: 'draft', change });
  const partitions = shown?.timeline.partitions ?? [];
  const topics = topicsOf(partitions);
  if (topics.length === 0)
    return html`<section class="produce ${hiddenClass}"><p class="quiet">${words.noTopic}</p></section>`;
  const submit = (event: Event) => {
    event.preventDefault();
    send({ kind: 'produce' });
  };
  const field = (name: keyof Draft, control: unknown) =>
    html`<label class="field ${name}"><span>${words[name]}</span>${control}</label>`;
  const input = (
    name: keyof Draft,
    placeholder = '',
    value = draft[name] ?? '',
    enter = (text: string) => change({ [name]: text }),
  ) =>
    field(
      name,
      html`<input class="input" name=${name} .value=${live(String(value))} placeholder=${placeholder} spellcheck="false"
      autocapitalize="off" enterkeyhint="send" @input=${(event: Event) => enter(inputValue(event))} />`,
    );
  const numbers = partitionNumbersOf(partitions, draft.topic);
  const choosePartition = (chosen: string) =>
    change({ partition: numbers.find((number) => String(number) === chosen) ?? (chosen || 'auto') });
  const partition =
    numbers.length > MAX_CHOICES
      ? input('partition', words.partitionByKey, draft.partition === 'auto' ? '' : draft.partition, choosePartition)
      : html`<div class="field partition"><span aria-hidden="true">${words.partition}</span>
          ${choiceButtons(words.partition, [['auto', words.partitionByKey], ...asOptions(numbers.map(String))], [String(draft.partition)], choosePartition)}</div>`;
  return html`<section class="produce ${hiddenClass}" part="produce" aria-labelledby="produce-title">
    <h3 id="produce-title">${words.heading(draft.topic)}</h3>
    <form @submit=${submit} autocomplete="off">
      ${
        topics.length > 1
          ? field(
              'topic',
              dropDown(words.topic, asOptions(topics), draft.topic, (topic) => change({ topic, partition: 'auto' })),
            )
          : nothing
      }
      ${input('key')}${input('value')}
      <div class="field acks"><span>${term(words.acks, define('acks'))}</span>
        ${choiceButtons(words.acks, asOptions<Draft['acks']>(['0', '1', 'all']), [draft.acks], (acks) => change({ acks }))}
        <p class="quiet hint">${words.acksHint[draft.acks]}</p></div>
      ${numbers.length > 1 ? partition : nothing}
      ${numbers.length > 1 && draft.partition === 'auto' ? html`<p class="quiet hint">${words.partitionHint(draft.key, shown?.keyPartition ?? null)}</p>` : nothing}
      ${collapsible(
        words.moreOptions,
        html`${input('count', '1')}${input('rate', words.rateHint)}${input('size', words.sizeHint)}${input('headers', words.headersHint)}<p class="quiet hint">${words.numberingHint}</p>`,
      )}
      ${draftError === null ? nothing : html`<p class="error" role="alert">${draftError.reason}</p>`}
      <button type="submit" class="primary send">${words.send}</button>
    </form>
  </section>`;
}
