// What the element does for a figure (`controls="figure"`): it finds the story, and follows the page around it.

import { takeOverDownloads } from '../engine/download';
import { catalogOf, hostForReel } from '../engine/host';
import { pageAddress } from '../link/address';
import { followEngineProgress } from '../panel/notices';
import type { Language } from '../text/language';
import { type Problem, partMissing } from '../text/problem';
import { wordsOf } from '../text/words';
import { containKeys } from './contain_keys';
import { dispatchProblem } from './events';
import { Loader } from './loader';
import type { EntryScript } from './mounted_element';
import { followPageTheme } from './page_theme';
import { fitPaperWhenPrinting } from './printing';
import { loadRecording } from './recording';
import { loadOwnStory, watchInlineStory } from './story_source';

/** A figure asks its reel for nothing that the reel lacks. */
const NO_REQUESTS = { requestEngine() {}, requestStory() {}, onPrecomputedActsLoaded() {} };

/** Returns the `FigurePage` that `features/figures/mounted_figure.ts` describes. */
export function figurePage(host: HTMLElement, entry: EntryScript, language: Language | null) {
  const words = wordsOf(language);
  const root = host.shadowRoot as ShadowRoot;
  const isLinked = host.hasAttribute('fragment');
  takeOverDownloads(entry.startedDownloads);
  const loader = new Loader(words, entry.reelFiles, entry.prefetched, NO_REQUESTS);

  function follow(onStoryChange: () => void, signal: AbortSignal): void {
    root.adoptedStyleSheets.push(followPageTheme(root, signal));
    followEngineProgress(root, signal);
    containKeys(root, signal);
    fitPaperWhenPrinting(root, signal);
    if (isLinked) addEventListener('hashchange', onStoryChange, { signal });
    else watchInlineStory(host, onStoryChange, signal);
  }

  async function loadLink(onWaitForEngine: () => void) {
    onWaitForEngine();
    const script = words.withLabels(import('../link/open')).catch(() => null);
    const [source, parser] = await Promise.all([loader.loadEngine(), script]);
    if ('kind' in source) return source;
    if (parser === null) return partMissing(words, 'link');
    const link = await parser.openLink(words, location.hash, source.engine);
    if ('trouble' in link || link.content.byHand !== '') return { kind: 'story-broken', message: '' } as const;
    // A figure has its author's actions in its text.
    return { source, readText: () => link.text, maxWorkUnits: source.engine.linkWorkLimit(link.text, link.text) };
  }

  /** The playground takes over a link that makes no figure. It says what is wrong, and plays what it can. */
  function reportProblem(problem: Problem): void {
    dispatchProblem(words, host, problem);
    if (isLinked && problem.kind === 'story-broken') location.replace(pageAddress(words, host) + location.hash);
  }

  async function loadStory(onWaitForEngine: () => void) {
    const request = await loadOwnStory(words, host);
    if (request !== null && 'problem' in request) return request.problem;
    const ownText = request !== null && 'text' in request ? request.text : null;
    const name = request !== null && 'name' in request ? request.name : null;
    const recording = ownText === null ? null : await loadRecording(host, ownText);
    const reel = ownText === null ? await loader.loadReel(name) : recording && hostForReel(recording, [], NO_REQUESTS);
    if (reel === null) onWaitForEngine();
    const source = reel ?? (await loader.loadEngine(ownText === null ? name : undefined));
    if ('kind' in source) return source;
    const catalog = catalogOf(source);
    return { source, readText: () => ownText ?? catalog.storyText(name ?? catalog.stories()[0]?.name ?? '') };
  }

  const outline = () => entry.reservedRoom(host, /* isFigure */ true);
  const retries = new entry.Retries();
  return { host, words, follow, outline, retries, loadStory: isLinked ? loadLink : loadStory, reportProblem };
}
