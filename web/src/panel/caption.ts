// The caption above the stage: a headline, an explanation, the buttons that continue, and why playback has stopped.
// A stop is where *Next* leads. A suggestion is an act that free play offers to try.

import { guard } from 'lit/directives/guard.js';
import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { ListedStory } from '../engine/story_card';
import { actsAfterNextStop, actsUntilNextStop } from '../model/playback/playback_plan';
import type { Send } from '../model/store/intent';
import type { ShownRun, State } from '../model/store/state';
import { pageWords as words } from '../text/labels/page';
import { playbackWords } from '../text/labels/playback';
import { say } from '../text/messages';
import { describeProcessAct } from '../text/playback';
import { button, type OptionalTemplate, type StateWithRun } from './controls';
import { withTerms } from './terms';

/** `isMinimal`: an embed with only caption, stage and time bar. */
export function caption(state: StateWithRun, isMinimal: boolean, send: Send): TemplateResult {
  const { shownRun, story } = state;
  const headline = shownRun.caption?.headline ?? (story?.title || words.untitled);
  const text = shownRun.caption?.text ?? story?.summary ?? '';
  const isStoryOver = !shownRun.isFreePlay && shownRun.nextAction !== 'step';
  const offersWhatIf = !isMinimal && (isStoryOver || shownRun.narration !== null);
  const openWhatIf = () => send({ kind: 'what-if', whatIf: { change: null, time: null } });
  return html`<section class="caption" part="caption" aria-labelledby="headline">
    <div class="caption-words">
      <h2 id="headline">${headline}</h2>
      <p class="caption-text">${guard([text], () => withTerms(text))}</p>
      ${shownRun.nextAction === 'story' && !isMinimal ? answerToStory(state) : nothing}
    </div>
    <div class="caption-way">
      ${nextButton(state, send)}
      <div class="caption-links">
        ${state.playing === null ? secondaryButton(shownRun, send) : nothing}${changesPopover(shownRun)}
        ${offersWhatIf ? button(words.whatIf, openWhatIf, 'plain suggestion what-if-button') : nothing}
      </div>
    </div>
    ${idleStopNote(state, send)}
  </section>`;
}

/** A shipped story ends with its question and its summary, unless that is a question too. */
function answerToStory({ stories, story }: State): OptionalTemplate {
  const card: ListedStory | undefined = stories.find(({ name }) => name === story?.name);
  if (card?.question === undefined || /[?？]$/.test(card.summary)) return nothing;
  return html`<p class="story-answer"><b>${card.question}</b> ${card.summary}</p>`;
}

/** In a story this plays to the next stop. In free play it carries out the engine's suggestion, if there is one. */
export function nextButton(state: StateWithRun, send: Send): OptionalTemplate {
  const label = nextButtonLabel(state);
  return label === null ? nothing : button(label, () => send({ kind: 'next' }), 'primary onward');
}

function nextButtonLabel({ shownRun, story }: StateWithRun): string | null {
  if (shownRun.nextAction === 'story' && story?.level) return words.nextLevel;
  if (shownRun.isFreePlay) return shownRun.suggestion && words.tryThis({ what: say(shownRun.suggestion.words) });
  if (shownRun.nextAction !== 'step') return shownRun.nextAction === 'story' ? words.nextStory : words.playOn;
  const description = actsUntilNextStop(shownRun, shownRun.position).map(describeProcessAct).find(Boolean);
  return description ? words.next({ what: description }) : words.nextStep;
}

/** Resumes playback that a suggestion has paused, or skips to the story's first act on a process, such as a crash. */
function secondaryButton(shownRun: ShownRun, send: Send): OptionalTemplate {
  const { timeline, position, suggestion } = shownRun;
  if (suggestion?.pauses)
    return button(words.letItCopy, () => send({ kind: 'play', direction: 'forwards' }), 'plain suggestion');
  const pastActs = timeline.acts.filter((act) => act.position > timeline.begin.position && act.position <= position);
  const isFirstProcessActReached = [...pastActs, ...actsUntilNextStop(shownRun, position)].some(describeProcessAct);
  const act = actsAfterNextStop(shownRun, position).find(describeProcessAct);
  if (act === undefined || isFirstProcessActReached) return nothing;
  const skip = () => send({ kind: 'go', position: act.position, time: act.time });
  return button(words.skipTo({ what: describeProcessAct(act) ?? '' }), skip, 'plain suggestion');
}

/** Lists every change since the user's act. The caption reports only the most important one. */
function changesPopover({ narration }: ShownRun): OptionalTemplate {
  if (!narration?.changes.length) return nothing;
  return html`<button type="button" class="plain suggestion"
    popovertarget="changes">${words.changesButton({ count: narration.changes.length })}</button>
    <ol id="changes" class="changes" popover aria-label=${words.changesTitle}>
      ${narration.changes.map((change) => html`<li>${say(change)}</li>`)}
    </ol>`;
}

/** Says why playback stopped by itself. With the dock or the lanes open, it also offers to go to the next timer. */
function idleStopNote({ idleNotice, lanesOpen, sideOpen }: State, send: Send): OptionalTemplate {
  if (idleNotice === null) return nothing;
  const { next: timer, searchedMicros } = idleNotice;
  const isAtRunLimit = searchedMicros === null;
  if (timer === null) return html`<p class="note">${playbackWords.nothingScheduled}</p>`;
  if (isAtRunLimit) return html`<p class="note">${playbackWords.runLimitReached}</p>`;
  if (!lanesOpen && !sideOpen) return html`<p class="note stopped">${playbackWords.clusterAtRest}</p>`;
  return html`<div class="note stopped">
    <p>${playbackWords.clusterAtRest}</p>
    <p>${playbackWords.nextTimer} <strong>${say(timer.due)}</strong>. <span class="quiet">${say(timer.effect)}</span>
      ${button(playbackWords.goToTimer, () => send({ kind: 'go-past-end', time: timer.time }))}</p>
  </div>`;
}
