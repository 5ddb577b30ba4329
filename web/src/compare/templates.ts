// The templates of the What-if panel: the list of changes to pick from, and the comparison of the two runs.

import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { WhatIf, WhatIfSetting, WhatIfSide } from '../engine/explain';
import type { Comparison } from '../model/comparison';
import type { Intent, Send } from '../model/intent';
import { isInternal } from '../model/partition_name';
import type { State } from '../model/state';
import { fold, select } from '../panel/controls';
import { type Icon, icon } from '../panel/icon';
import { styled } from '../render/styled';
import { compareWords as words } from '../text/compare';
import { frameWords } from '../text/frame';
import { say } from '../text/messages';
import { timeWords } from '../text/page';
import { clock } from '../text/quantity';

const compareWith = (change: string | null): Intent => ({ want: 'what-if', whatIf: { change, time: null } });

const closeButton = (send: Send) =>
  html`<button type="button" class="way what-if-close" @click=${() => send({ want: 'what-if', whatIf: null })}>${words.close}</button>`;

/** The list of settings and safety rules that can be changed, with a button for each new value. */
export function chooser({ settings, problem }: WhatIf, state: State, send: Send): TemplateResult {
  const button = (change: string, label = change) =>
    html`<button type="button" class="quiet-button" @click=${() => send(compareWith(change))}>${label}</button>`;
  const setting = ({ name, values, label }: WhatIfSetting) => html`<li>
    <div><h3>${words.settings[name]}</h3><p class="quiet">${words.now(say(label))}</p></div>
    <div>${values.map((value) => button(`${name}=${value}`))}</div>
  </li>`;
  const rule = ({ name }: WhatIfSetting, value: string) => html`<li>
    <p>${state.rules.switches.find((rule) => rule.name === name)?.says}</p>
    <div>${button(`${name}=${value}`, value === 'on' ? words.switchOn(name) : name)}</div>
  </li>`;
  const rulesSwitchableTo = (value: string) =>
    settings.filter(({ isRule, values }) => isRule && values.includes(value)).map((one) => rule(one, value));
  return html`<div class="what-if-choices">
    <div class="what-if-title"><h2 tabindex="-1">${words.choose}</h2>${closeButton(send)}</div>
    <p class="caption-text">${words.about}</p>
    ${problem === null ? nothing : html`<p class="trouble" role="alert">${say(problem)}</p>`}
    <ul>${rulesSwitchableTo('on')}${settings.filter(({ isRule }) => !isRule).map(setting)}</ul>
    ${settings.length === 0 ? nothing : fold(words.rules, html`<ul>${rulesSwitchableTo('off')}</ul>`)}
  </div>`;
}

export function sideBySide(comparison: Comparison, send: Send): TemplateResult {
  return html`${guard([comparison.partition], () => results(comparison, send))}${timeBar(comparison, send)}`;
}

function results({ report, runs, partition }: Comparison, send: Send): TemplateResult {
  const partitions = runs[0].timeline.partitions.filter((name) => !isInternal(name) || name === partition);
  const open = (partition: string) => send({ want: 'open-partition', partition });
  const options = partitions.map((name) => [name, name] as const);
  return html`<div class="what-if-title">
      <h2 tabindex="-1">${say(report.headline)}</h2>
      ${partitions.length > 1 ? select(words.partition, options, partition ?? '', open) : nothing}
    </div>
    <p class="caption-text">${say(report.summary)}</p>
    <div class="what-if-sides">${report.sides.map((one, index) => side(one, index > 0, send))}</div>
    ${report.notes.length === 0 ? nothing : html`<div class="what-if-notes"><h3>${words.notes}</h3><ul>${report.notes.map((note) => html`<li>${say(note)}</li>`)}</ul></div>`}`;
}

function side({ label, outcome, harmed, facts }: WhatIfSide, isChanged: boolean, send: Send): TemplateResult {
  const setting = isChanged
    ? html`<button type="button" class="what-if-setting" aria-label=${words.change(say(label))} @click=${() => send(compareWith(null))}>${say(label)}</button>`
    : html`<span class="what-if-setting">${say(label)}</span>`;
  return html`<div class="what-if-side" role="group" aria-label=${isChanged ? words.changed : words.asItRan}>
    <div class="what-if-outcome">${setting}<p><span class="quiet">${words.atTheEnd}</span> <b ?data-harmed=${harmed}>${say(outcome)}</b></p></div>
    <div class="what-if-stage"></div>
    <dl>${facts.map(([name, value]) => html`<dt>${say(name)}</dt><dd>${say(value)}</dd>`)}</dl>
  </div>`;
}

function timeBar(comparison: Comparison, send: Send): TemplateResult {
  const { time, playing, schedule, report } = comparison;
  const { differenceTime } = report;
  const control = (name: Icon, label: string, intent: Intent, className = '') =>
    html`<button type="button" class="control ${className}" aria-label=${label} title=${label} @click=${() => send(intent)}>${icon(name)}</button>`;
  const scrub = (event: Event) => send({ want: 'scrub', wall: (event.target as HTMLInputElement).valueAsNumber });
  const step = (event: KeyboardEvent) => {
    if (!event.key.startsWith('Arrow')) return;
    event.preventDefault();
    send({ want: /Right|Up/.test(event.key) ? 'next' : 'back' });
  };
  const timeText = words.seconds(clock(time));
  return html`<div class="what-if-time" role="group" aria-label=${timeWords.group}>
    ${control('stepBack', frameWords.back, { want: 'back' })}
    ${control(playing ? 'pause' : 'play', playing ? timeWords.pause : timeWords.play, playing ? { want: 'pause' } : { want: 'play', direction: 'forwards' }, 'play')}
    ${control('step', words.next, { want: 'next' })}
    <div class="what-if-track">
      <input type="range" aria-label=${words.place} aria-valuetext=${timeText} max=${Math.ceil(schedule.length)}
        .value=${live(String(Math.ceil(comparison.wallAt(time))))} @input=${scrub} @keydown=${step} />
      ${differenceTime === null ? nothing : html`<span class="what-if-mark" ${styled(`left:${(100 * comparison.wallAt(differenceTime)) / schedule.length}%`)}></span>`}
    </div>
    <output class="clock" aria-live="off">${timeText}</output>
    ${differenceTime === null ? nothing : html`<button type="button" class="way what-if-difference" @click=${() => comparison.seek(differenceTime)}>${words.firstDifference}</button>`}
    ${closeButton(send)}
  </div>`;
}
