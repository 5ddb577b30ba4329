// The whole page as a function of the state. The stage and the overview draw themselves into the empty elements
// `.board` and `.overview`. `.overview` holds the bar above a large cluster.

import { html, nothing, type TemplateResult } from 'lit/html.js';
import type { Send } from '../model/store/intent';
import type { PageRoute } from '../model/store/page';
import type { State } from '../model/store/state';
import { userPartitionsOf } from '../model/subjects/partition_name';
import { hasBar, pictureOf } from '../model/subjects/picture';
import { pageLabels } from '../text/labels/page';
import { storyTitle } from '../text/page';
import { partLoading } from '../text/problem';
import { caption } from './caption';
import { clusterSwitch } from './cluster_switch';
import type { StateWithRun } from './controls';
import { header } from './header';
import { handleShortcut } from './keys';
import { mapRow } from './map_button';
import {
  engineNote,
  loadingNote,
  nearestStories,
  notKafkaBanner,
  problemBanner,
  progressBar,
  versionNote,
} from './notices';
import type { DrawPanel, OnDemand } from './on_demand';
import { definitionPopover } from './terms';
import { timeBar } from './time_bar';

const hasRun = (state: State): state is StateWithRun => state.shownRun !== null;

interface Page {
  /** An embed with only the caption, the stage and the time bar. */
  isMinimal: boolean;
  /** It fills the window, and grows beyond it if the cluster needs more height. */
  fillsWindow?: boolean;
  /** The site's other pages are there to link to. */
  hasSite: boolean;
  /** The pages that the header leads to. */
  pages: readonly PageRoute[];
  /** Opens an embed's run on the full page. */
  openInFull: (() => void) | null;
  onDemand: OnDemand;
}

export function playground(state: State, send: Send, page: Page) {
  const { isMinimal, fillsWindow, hasSite, openInFull, onDemand } = page;
  const { words, shownRun, isSelfContained } = state;
  const hasHeader = !isMinimal && !isSelfContained;
  const isFullPage = hasHeader && fillsWindow === true;
  const fullPageOnly = (isOpen: boolean, draw: DrawPanel) => (isMinimal ? nothing : onDemand(isOpen, draw));
  const hasSwitch = shownRun?.isFreePlay === true && hasHeader;
  const isSelectingSeveral = state.alsoSelected.length > 0 || state.isAddingToSelection;
  // A page with its own address hides the run even before its script has loaded.
  const hidesRun = state.page?.route.address !== undefined;
  const kind = [isFullPage ? 'full-page' : 'embed', isMinimal && 'bare', isSelfContained && 'playable'];
  return html`<section class="playground ${kind.filter(Boolean).join(' ')}"
      ?data-hides-run=${hidesRun}
      ?data-one-log=${shownRun?.isFreePlay && userPartitionsOf(shownRun.timeline).length === 1}
      lang=${words.tag} aria-label=${pageLabels(words).playgroundLabel({ story: storyTitle(state.story?.title ?? '') })}
      tabindex="-1" @keydown=${(event: KeyboardEvent) => handleShortcut(event, state, send)}>
      ${hasHeader ? header(state, send, hasSite, page.pages, isFullPage) : nothing}
      <div class="main" ?data-tapes=${pictureOf(state) === 'tape'} ?data-has-switch=${hasSwitch}>
        ${notices(state, page, send)}
        ${isFullPage ? mapRow(state, send) : nothing}
        ${hasRun(state) && !hidesRun ? caption(state, { isMinimal, isFullPage, hasSite }, send) : nothing}
        ${
          isSelectingSeveral
            ? fullPageOnly(isSelectingSeveral, ({ selectionBar }) => selectionBar(state, send))
            : nothing
        }
        <div class="overview" ?hidden=${!hasBar(pictureOf(state))}></div>
        ${hasSwitch ? clusterSwitch(words, state.queuedCluster ?? shownRun.freePlayCluster, send) : nothing}
        <div class="board" ?data-internals=${state.internals} ?hidden=${!hasRun(state)}></div>
      </div>
      ${state.sideOpen && hasRun(state) ? fullPageOnly(true, ({ dock }) => dock(state, send)) : nothing}
      ${hasRun(state) ? timeBar(state, isMinimal, hasSite, send, openInFull, onDemand) : nothing}
    </section>
    <div class="unseen" role="status" aria-live="polite">${state.announcement}</div>
    ${definitionPopover}
    ${fullPageOnly(state.rule !== null, ({ rulePopover }) => rulePopover(state, send))}
    ${fullPageOnly(state.answerAt !== null, ({ whyPopover }) => whyPopover(state, send))}
    ${fullPageOnly(state.menu !== null, ({ menuDialog }) => menuDialog(state, send))}
    ${onDemand(state.helpOpen, ({ helpDialog }) => helpDialog(state, send, hasSite))}`;
}

function notices(state: State, { isMinimal, hasSite }: Page, send: Send): TemplateResult {
  const { words, problem, loadingPart, shownRun } = state;
  // Without a run there is nothing behind the banner, so it cannot be dismissed.
  const dismiss = shownRun && (() => send({ kind: 'dismiss' }));
  const panicLink = problem?.kind === 'engine-stopped' ? state.linkToReproducePanic : null;
  const waitingNote = state.isWaitingForDownload ? engineNote(words, state.queuedActCount) : nothing;
  const recover = () => send({ kind: 'recover' });
  const problemNotice =
    problem === null
      ? nothing
      : problemBanner(words, problem, recover, dismiss, panicLink, nearestStories(state, hasSite, send));
  return html`${problemNotice}
    ${loadingPart === null ? waitingNote : loadingNote(words, partLoading(words, loadingPart))}
    ${state.editing === null ? progressBar(words, state.progressPercent, send) : nothing}
    ${versionNote(words, shownRun?.board.olderKafka)}
    ${notKafkaBanner(words, shownRun?.board.rulesOff ?? [], isMinimal, send)}`;
}
