// The templates of the What-if panel: the list of changes to pick from, and the comparison of the original and the
// changed run. `say` turns a message of the engine into text.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Intent, Send } from '../../src/model/store/intent';
import type { State } from '../../src/model/store/state';
import type { Acks } from '../../src/model/subjects/draft';
import { isInternal } from '../../src/model/subjects/partition_name';
import { button, iconButton } from '../../src/panel/controls';
import type { Icon } from '../../src/panel/icon';
import { asOptions, collapsible, dropDown } from '../../src/panel/widgets';
import { styled } from '../../src/render/styled';
import { acksNames } from '../../src/text/board';
import { labelFor } from '../../src/text/label_file';
import { compareLabels } from '../../src/text/labels/compare';
import { pageLabels } from '../../src/text/labels/page';
import { timeLabels } from '../../src/text/labels/time';
import { formatSeconds } from '../../src/text/quantity';
import type { Words } from '../../src/text/words';
import type { Arg, WhatIf, WhatIfAct, WhatIfSetting, WhatIfSide } from '../../types/explain';
import type { RuleListing } from '../../types/view';
import type { ShownComparison } from './comparer';

/** `change` is a setting with its new value, such as `acks=all`. Null goes back to the list of changes. */
const compareWith = (change: string | null): Intent => ({ kind: 'what-if', whatIf: { change, time: 'clearest' } });

const closeButton = (words: Words, send: Send) =>
  html`<button type="button" class="way what-if-close"
    @click=${() => send({ kind: 'what-if', whatIf: null })}>${pageLabels(words).close}</button>`;

/** A setting's value in words. A client library goes by its own name. */
function valueLabel(words: Words, setting: string, value: string): string {
  const labels = compareLabels(words);
  if (setting === 'acks') return labels.acksValues[acksNames[value as Acks]];
  if (setting === 'copies' || setting === 'min.insync.replicas') return labels.copies({ count: Number(value) });
  return labelFor(labels.switchValues, value) ?? (setting === 'kafka' ? `Kafka ${value}` : value);
}

/** The list of settings and safety rules that can be changed, with a button for each new value. */
export function changeList({ settings, acts, problem }: WhatIf, state: State, send: Send): TemplateResult {
  const { words } = state;
  const labels = compareLabels(words);
  const changeButton = (change: string, label: string) => button(label, () => send(compareWith(change)));
  const settingItem = ({ name, values, label }: WhatIfSetting) => html`<li>
    <div><h3>${labelFor(labels.settings, name)}</h3><p
      class="quiet">${labels.currentSetting({ setting: words.say(label) })}</p></div>
    <div>${values.map((value) => changeButton(`${name}=${value}`, valueLabel(words, name, value)))}</div>
  </li>`;
  const ruleItem = ({ name }: WhatIfSetting, value: string) => html`<li>
    <p>${statementOf(words, state.rules.switches, name)}</p>
    <div>${changeButton(`${name}=${value}`, value === 'on' ? labels.switchOn : labels.switchOff)}</div>
  </li>`;
  // A time makes the change part of a shared link.
  const actButton = ({ change, sentence, time }: WhatIfAct) =>
    button(labels.actAt({ act: words.say(sentence), time }), () =>
      send({ kind: 'what-if', whatIf: { change, time: 0 } }),
    );
  const momentItem = html`<li class="what-if-acts">
    <h3>${labels.momentHeading}</h3><div>${acts.map(actButton)}</div>
  </li>`;
  const rulesSwitchableTo = (value: string) =>
    settings.filter(({ isRule, values }) => isRule && values.includes(value)).map((rule) => ruleItem(rule, value));
  return html`<div class="what-if-choices">
    <div class="what-if-title"><h2 tabindex="-1">${labels.heading}</h2>${closeButton(words, send)}</div>
    <p class="caption-body caption-text">${labels.introduction}</p>
    ${problem === null ? nothing : html`<p class="trouble" role="alert">${words.say(problem)}</p>`}
    <ul>${rulesSwitchableTo('on')}${settings.filter(({ isRule }) => !isRule).map(settingItem)}
      ${acts.length === 0 ? nothing : momentItem}</ul>
    ${settings.length === 0 ? nothing : collapsible(labels.switchOffRule, html`<ul>${rulesSwitchableTo('off')}</ul>`)}
  </div>`;
}

/** The frame around the sweep of one act, which the panel draws into `.what-if-moment`. */
export function momentView(words: Words, send: Send): TemplateResult {
  const labels = compareLabels(words);
  return html`<div class="what-if-choices">
    <div class="what-if-title"><h2 tabindex="-1">${labels.momentHeading}</h2>${closeButton(words, send)}</div>
    <p class="caption-body caption-text">${labels.momentIntroduction}</p>
    <div class="what-if-moment"></div>
    ${button(labels.otherChange, () => send(compareWith(null)))}
  </div>`;
}

/** Both runs with their outcomes, above one time bar. The panel draws a stage into each `.what-if-stage`. */
export function comparisonView(
  words: Words,
  comparison: ShownComparison,
  rules: readonly RuleListing[],
  send: Send,
  goToFirstDifference: () => void,
): TemplateResult {
  const runs = guard([comparison.partition, comparison.hasVerdicts], () => bothRuns(words, comparison, rules, send));
  return html`${runs}${timeBar(words, comparison, send, goToFirstDifference)}`;
}

function bothRuns(
  words: Words,
  { compared: { report, runs }, partition, hasVerdicts }: ShownComparison,
  rules: readonly RuleListing[],
  send: Send,
): TemplateResult {
  const labels = compareLabels(words);
  const statement = statementOf(words, rules, ruleIn(report.sides[0]?.label)?.name);
  const partitions = runs[0].timeline.partitions.filter(
    (name) => !isInternal(runs[0].timeline, name) || name === partition,
  );
  const openPartition = (partition: string) => send({ kind: 'open-partition', partition });
  return html`<div class="what-if-title">
      <h2 tabindex="-1">${hasVerdicts ? words.say(report.headline) : labels.heading}</h2>
      ${
        partitions.length > 1
          ? dropDown(labels.partitionSelector, asOptions(partitions), partition ?? '', openPartition)
          : nothing
      }
      <button type="button" class="plain suggestion what-if-figures" aria-expanded="false"
        @click=${toggleExpanded}>${labels.figures}</button>
    </div>
    <p class="caption-body caption-text"
      ?data-is-detail=${!statement && !report.isCutShort}>${words.say(report.summary)}
      ${statement ? labels.theRule({ statement }) : nothing}</p>
    <div class="what-if-sides">
      ${report.sides.map((side, index) => runColumn(words, side, { isChanged: index > 0, hasVerdicts }, send))}
    </div>
    ${
      report.notes.length === 0
        ? nothing
        : html`<div class="what-if-notes">
          <h3>${labels.notesHeading}</h3><ul>${report.notes.map((note) => html`<li>${words.say(note)}</li>`)}</ul>
        </div>`
    }`;
}

/** The style sheet shows the figures of both runs while this button is expanded. */
function toggleExpanded({ currentTarget }: Event): void {
  const button = currentTarget as HTMLElement;
  button.setAttribute('aria-expanded', String(button.getAttribute('aria-expanded') !== 'true'));
}

function statementOf(words: Words, rules: readonly RuleListing[], name: unknown): string | undefined {
  const rule = rules.find((rule) => rule.name === name);
  return rule && words.translated(rule.says, rule.saysId);
}

/** The arguments of a run's label, if that is about a safety rule. The rule's `name` is not for display. */
const ruleIn = (label: Arg | undefined) =>
  typeof label === 'object' && label !== null && 'id' in label && label.id === 'compare-label-rule'
    ? label.args
    : undefined;

function runColumn(
  words: Words,
  { label, outcome, harmed, hasLost, facts }: WhatIfSide,
  { isChanged, hasVerdicts }: { isChanged: boolean; hasVerdicts: boolean },
  send: Send,
): TemplateResult {
  const labels = compareLabels(words);
  const rule = ruleIn(label);
  const name = rule ? labels.ruleLabel({ state: String(rule.state) }) : words.say(label);
  const setting = isChanged
    ? html`<button type="button" class="what-if-setting" aria-label=${labels.chooseOtherChange({ setting: name })}
      @click=${() => send(compareWith(null))}>${name}</button>`
    : html`<span class="what-if-setting">${name}</span>`;
  const verdict = html`<span class="quiet">${labels.outcomePrefix}</span>
    <b ?data-harmed=${harmed} ?data-lost=${hasLost}>${words.say(outcome)}</b>`;
  return html`<div class="what-if-side" role="group" aria-label=${isChanged ? labels.changedRun : labels.originalRun}>
    <div class="what-if-outcome">
      ${setting}<p aria-live="polite">${hasVerdicts ? verdict : nothing}</p>
    </div>
    <div class="what-if-stage"></div>
    <dl>${facts.map(([fact, value]) => html`<dt>${words.say(fact)}</dt><dd>${words.say(value)}</dd>`)}</dl>
  </div>`;
}

/**
 * The slider counts ms of playback, into which `wallMsAtTime` converts model time. A tick shows where the runs first
 * differ.
 */
function timeBar(
  words: Words,
  { compared, time, playing }: ShownComparison,
  send: Send,
  goToFirstDifference: () => void,
): TemplateResult {
  const labels = compareLabels(words);
  const { schedule, report } = compared;
  const { differenceTime } = report;
  const control = (name: Icon, label: string, intent: Intent, className = '') =>
    iconButton(name, label, () => send(intent), `control ${className}`);
  const scrub = (event: Event) => send({ kind: 'scrub', wallMs: (event.target as HTMLInputElement).valueAsNumber });
  const stepByArrowKey = (event: KeyboardEvent) => {
    if (!event.key.startsWith('Arrow')) return;
    event.preventDefault();
    send({ kind: /Right|Up/.test(event.key) ? 'next' : 'back' });
  };
  const timeText = labels.seconds({ clock: formatSeconds(time) });
  return html`<div class="what-if-time" role="group" aria-label=${timeLabels(words).timeBar}>
    ${control('stepBack', timeLabels(words).back, { kind: 'back' })}
    ${
      playing
        ? control('pause', timeLabels(words).pause, { kind: 'pause' }, 'play')
        : control('play', timeLabels(words).play, { kind: 'play', direction: 'forwards' }, 'play')
    }
    ${control('step', labels.next, { kind: 'next' })}
    <div class="what-if-track">
      <input type="range" aria-label=${labels.timeSlider} aria-valuetext=${timeText}
        max=${Math.ceil(schedule.durationMs)}
        .value=${live(String(Math.ceil(compared.wallMsAtTime(time))))} @input=${scrub} @keydown=${stepByArrowKey} />
      ${
        differenceTime === null
          ? nothing
          : html`<span class="what-if-mark"
            ${styled(`left:${(100 * compared.wallMsAtTime(differenceTime)) / schedule.durationMs}%`)}></span>`
      }
    </div>
    <output class="clock" aria-live="off">${timeText}</output>
    ${
      differenceTime === null
        ? nothing
        : html`<button type="button" class="way what-if-difference"
          @click=${goToFirstDifference}>${labels.firstDifference}</button>`
    }
    ${closeButton(words, send)}
  </div>`;
}
