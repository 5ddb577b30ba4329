// The header: the main navigation, Help and Share. The CSS class `way` gives a button the header's flat look.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Intent, Send } from '../model/store/intent';
import type { State } from '../model/store/state';
import { pageWords as words } from '../text/labels/page';
import { iconButton } from './controls';
import { icon } from './icon';

type Section = 'freePlay' | 'learn' | 'stories' | 'yourCluster';

/** The header is drawn again only when something in it changes, not on every frame. */
export function header(state: State, send: Send): unknown {
  const { clusterOpen, story, shownRun } = state;
  return guard([clusterOpen, story, shownRun?.isFreePlay], () => headerContent(state, send));
}

function currentSection({ clusterOpen, story, shownRun }: State): Section {
  if (clusterOpen || story?.title === words.yourCluster) return 'yourCluster';
  if (shownRun?.isFreePlay) return 'freePlay';
  return story?.level ? 'learn' : 'stories';
}

function headerContent(state: State, send: Send): TemplateResult {
  const current = currentSection(state);
  const sectionButton = (section: Section, intent: Intent) =>
    html`<button type="button" class="way" aria-current=${section === current ? 'page' : nothing}
      @click=${() => send(intent)}>${words[section]}</button>`;
  // Free play that is already running is not started again: the button only closes "Your cluster", which may cover it.
  const toFreePlay: Intent = state.shownRun?.isFreePlay ? { kind: 'your-cluster', open: false } : { kind: 'free-play' };
  return html`<div class="header" part="header">
    <h1><svg viewBox="0 0 24 24" aria-hidden="true"><path d="M3 16q2.5-3 5 0t5 0M14 20V4l6 3-6 3" /></svg>
      ${words.name}</h1>
    <div class="ways-in" role="group" aria-label=${words.navigation}>
      ${sectionButton('learn', { kind: 'learn', page: '' })}
      ${sectionButton('freePlay', toFreePlay)}
      ${sectionButton('stories', { kind: 'find-story', open: true })}
      ${sectionButton('yourCluster', { kind: 'your-cluster', open: true })}
    </div>
    <span class="story-title">${current === 'stories' || current === 'learn' ? state.story?.title : nothing}</span>
    ${iconButton('question', words.help, () => send({ kind: 'help', open: true }), 'way help-button')}
    <button type="button" class="boxed share-button" aria-haspopup="dialog" aria-label=${words.share}
      ?disabled=${state.shownRun === null} @click=${() => send({ kind: 'share', open: true })}
      >${icon('share')}<span>${words.share}</span></button>
  </div>`;
}
