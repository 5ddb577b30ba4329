// The dialog that adds and removes brokers, racks and topics. Each change applies at once; the planner checks it.

import { repeat } from 'lit/directives/repeat.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Broker, Choices, NewTopic, Overview } from '../engine/plan';
import { clusterWords } from '../text/cluster';
import { button, errorNote } from './controls';
import type { ClusterModel, Result } from './model';

const words = clusterWords.builder;
/** Kafka's ids and counts are 32-bit integers. */
const MAX_INT32 = 2 ** 31 - 1;
/** More rows of fields would stall the page. */
const MAX_TOPIC_ROWS = 300;

export function builder(model: ClusterModel, result: Result): TemplateResult {
  const { overview, input } = result;
  const { addedBrokers, addedTopics } = input.choices;
  // Added brokers come last, in the order of adding, so that a row stays in place when its id changes.
  const addedIndex = ({ id }: Broker) => addedBrokers.indexOf(id);
  const brokers = overview.brokers.map(({ broker }) => broker).sort((a, b) => addedIndex(a) - addedIndex(b));
  const pasted = overview.topics
    .map(({ name }) => name)
    .filter((name) => !addedTopics.some((topic) => topic.name === name));
  const topics = [...pasted.slice(0, MAX_TOPIC_ROWS), ...addedTopics.map(({ name }) => name)];
  const headerRow = (...titles: string[]) =>
    html`<tr>${titles.map((title) => html`<th scope="col">${title}</th>`)}<td></td></tr>`;
  // Rows are recreated after a rejected change, which puts the last accepted values back into their fields.
  const key = (_: unknown, row: number) => `${row} ${model.state.refusals}`;
  return html`<div class="builder">
      <section>
        <h3>${words.brokers}</h3>
        <table>${headerRow(words.id, words.rack)} ${repeat(brokers, key, (broker) => brokerRow(model, result, broker))}</table>
        ${button(words.addBroker, () => model.choose((choices) => withBroker(choices, overview)))}
        ${controllerChoice(model, input.choices)}
      </section>
      <section>
        <h3>${words.topics}</h3>
        <table>${headerRow(words.name, words.partitions, words.copies, words.minIsr)} ${repeat(topics, key, (name) => topicRow(model, result, name))}</table>
        ${pasted.length > MAX_TOPIC_ROWS ? html`<p class="quiet">${words.moreTopics(pasted.length - MAX_TOPIC_ROWS)}</p>` : nothing}
        ${button(words.addTopic, () => model.choose((choices) => withTopic(choices, overview)))}
      </section>
    </div>
    <div class="closing">
      ${errorNote(model.state.error)}
      <p class="row"><span class="quiet">${overview.summary}</span> ${button(words.done, () => model.set({ builderOpen: false }), { variant: 'primary' })}</p>
    </div>`;
}

function controllerChoice(model: ClusterModel, { controllers: chosen }: Choices): TemplateResult {
  const quorums = [null, ...[false, true].flatMap((combined) => [1, 3, 5].map((count) => ({ count, combined })))];
  const choose = ({ target }: Event) =>
    model.choose(() => ({ controllers: quorums[(target as HTMLSelectElement).selectedIndex] ?? null }));
  return html`<label class="row choice"><strong>${clusterWords.controllers}</strong>
    <select @change=${choose}>${quorums.map(
      (one) =>
        html`<option .selected=${one?.count === chosen?.count && one?.combined === chosen?.combined}>${one === null ? words.asPasted : words.quorumSize(one.count, one.combined)}</option>`,
    )}</select></label>`;
}

function withBroker({ addedBrokers }: Choices, { brokers }: Overview): Partial<Choices> {
  return { addedBrokers: [...addedBrokers, Math.max(...addedBrokers, ...brokers.map(({ broker }) => broker.id)) + 1] };
}

function withTopic({ addedTopics, topicMinIsr }: Choices, overview: Overview): Partial<Choices> {
  const taken = new Set([...overview.topics, ...addedTopics].map(({ name }) => name));
  let number = taken.size + 1;
  while (taken.has(`topic${number}`)) number += 1;
  const name = `topic${number}`;
  const copies = Math.min(3, overview.brokers.filter(({ broker }) => !broker.down).length);
  return {
    addedTopics: [...addedTopics, { name, partitions: 3, copies }],
    topicMinIsr: { ...topicMinIsr, [name]: copies === 3 ? 2 : 1 },
  };
}

/** A pasted broker keeps its id and its replicas. It has no remove button: the user asks the question "gone for good" instead. */
function brokerRow(model: ClusterModel, { input, overview }: Result, { id, rack }: Broker): TemplateResult {
  const name = clusterWords.broker(id);
  // -1 for a pasted broker.
  const row = input.choices.addedBrokers.indexOf(id);
  const renumber = (to: number) => {
    if (overview.brokers.some(({ broker }) => broker.id === to)) return model.refuse(words.idTaken);
    model.choose(({ addedBrokers, racks }) => ({
      addedBrokers: addedBrokers.map((other, n) => (n === row ? to : other)),
      racks: { ...racks, [to]: rack ?? '' },
    }));
  };
  const setRack = (to: string) =>
    model.choose(({ racks, addedBrokers }) => ({ racks: { ...racks, [addedBrokers[row] ?? id]: to } }));
  const remove = () =>
    model.choose(({ addedBrokers }) => ({ addedBrokers: addedBrokers.filter((other) => other !== id) }));
  return html`<tr>
    <td>${row < 0 ? id : numberField(words.of(words.id, name), id, renumber, 0)}</td>
    <td>${textField(words.of(words.rack, name), rack ?? '', setRack)}</td>
    <td>${row < 0 || overview.brokers.length === 1 ? nothing : button('×', remove, { label: words.remove(name) })}</td>
  </tr>`;
}

function topicRow(model: ClusterModel, { input, overview }: Result, name: string): TemplateResult {
  const row = input.choices.addedTopics.findIndex((topic) => topic.name === name);
  const added = input.choices.addedTopics[row];
  const { partitions = 0, copies = 0, minIsr = 1 } = overview.topics.find((topic) => topic.name === name) ?? {};
  const change = (to: Partial<NewTopic>) =>
    model.choose(({ addedTopics, topicMinIsr }) => ({
      addedTopics: addedTopics.map((topic, n) => (n === row ? { ...topic, ...to } : topic)),
      topicMinIsr: to.name === undefined ? topicMinIsr : { ...topicMinIsr, [to.name]: minIsr },
    }));
  const setMinIsr = (to: number) =>
    model.choose(({ topicMinIsr, addedTopics }) => ({
      topicMinIsr: { ...topicMinIsr, [addedTopics[row]?.name ?? name]: to },
    }));
  const remove = () =>
    model.choose(({ addedTopics, removedTopics }) => ({
      addedTopics: addedTopics.filter((topic) => topic.name !== name),
      removedTopics: [...removedTopics, name],
    }));
  const cells = added
    ? [
        textField(words.of(words.name, name), name, (to) => change({ name: to })),
        numberField(words.of(words.partitions, name), added.partitions, (partitions) => change({ partitions })),
        numberField(words.of(words.copies, name), added.copies, (copies) => change({ copies })),
      ]
    : [name, partitions, copies];
  return html`<tr>
    ${cells.map((cell) => html`<td>${cell}</td>`)}
    <td>${numberField(words.of(words.minIsr, name), minIsr, setMinIsr)}</td>
    <td>${button('×', remove, { label: words.remove(name) })}</td>
  </tr>`;
}

function textField(label: string, value: string, set: (value: string) => void): TemplateResult {
  return html`<input aria-label=${label} spellcheck="false" autocapitalize="off" .value=${value}
    @change=${({ target }: Event) => set((target as HTMLInputElement).value.trim())} />`;
}

function numberField(label: string, value: number, set: (value: number) => void, least = 1): TemplateResult {
  const changed = ({ target }: Event) => {
    const field = target as HTMLInputElement;
    if (field.reportValidity()) set(field.valueAsNumber);
  };
  return html`<input type="number" required min=${least} max=${MAX_INT32} aria-label=${label} .value=${String(value)} @change=${changed} />`;
}
