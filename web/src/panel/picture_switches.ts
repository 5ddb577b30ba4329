// The buttons that add to the picture: the overview of all partitions, and the stage's internals (offsets, metadata, single messages).

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../model/intent';
import { hasOverview, offersOverview } from '../model/picture';
import type { State } from '../model/state';
import { pageWords } from '../text/page';

/** `className` is set on each button. */
export function pictureSwitches(state: State, className: string, send: Send): TemplateResult {
  const button = (kind: 'overview' | 'internals', isOn: boolean) =>
    html`<button type="button" class=${className} aria-pressed=${isOn} title=${pageWords.viewSwitchHints[kind]} @click=${() => send({ kind, shown: !isOn })}>${pageWords.viewSwitches[kind]}</button>`;
  return html`${offersOverview(state) ? button('overview', hasOverview(state)) : nothing}${button('internals', state.internals)}`;
}
