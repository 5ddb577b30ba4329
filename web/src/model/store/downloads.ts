// Tells the user about downloads: a slow one gets a notice, and a failed one a message with *Try again*, or with
// *Reload* if nothing else can help.

import { withTimeout } from '../../engine/download';
import { stuckScripts } from '../../engine/scripts';
import { reloadPage, wasUpgraded } from '../../engine/upgrade';
import { type LazyPart, type Problem, partMissing, reloadNotice } from '../../text/problem';
import type { Words } from '../../text/words';
import type { Presenter } from './presenter';

/** A download that is quicker than this is not mentioned. */
const NOTICE_DELAY_MS = 300;

/** Awaits `pending`, the download of a part of the page; null if it fails. `retry` is then what *Try again* does. */
export type Download = <T>(part: LazyPart, pending: Promise<T>, retry: () => void) => Promise<T | null>;

/** What to say in place of `problem`, a failed download, if trying again cannot succeed. Otherwise null. */
export async function noticeIfReloadNeeded(
  words: Words,
  keepsWork: boolean,
  problem: Problem,
): Promise<Problem | null> {
  if (await wasUpgraded()) return reloadNotice(words, keepsWork);
  return stuckScripts.size > 0 ? reloadNotice(words, keepsWork, problem) : null;
}

export function showFailedDownload(
  presenter: Presenter,
  isFullPage: boolean,
  problem: Problem,
  retry?: () => void,
): void {
  presenter.showProblem(problem, retry);
  void noticeIfReloadNeeded(presenter.words, isFullPage, problem).then((notice) => {
    if (notice && !presenter.isClosed && presenter.state.problem === problem) presenter.showProblem(notice, reloadPage);
  });
}

/** For a failed download that a page reports itself. It can't offer *Reload*, so this does if that is needed. */
export async function offerReloadIfNeeded(presenter: Presenter, isFullPage: boolean, part: LazyPart): Promise<void> {
  const notice = await noticeIfReloadNeeded(presenter.words, isFullPage, partMissing(presenter.words, part));
  if (notice && !presenter.isClosed) presenter.showProblem(notice, reloadPage);
}

export function downloadWithNotices(presenter: Presenter, isFullPage: boolean): Download {
  const { words } = presenter;
  return async (part, pending, retry) => {
    const noticeTimer = setTimeout(() => !presenter.isClosed && presenter.set({ loadingPart: part }), NOTICE_DELAY_MS);
    const script = words.withLabels(pending);
    const loaded = await withTimeout(part, script).catch(() => null);
    clearTimeout(noticeTimer);
    if (presenter.isClosed) return null;
    const { loadingPart, problem } = presenter.state;
    const isEarlierFailureShown = JSON.stringify(problem) === JSON.stringify(partMissing(words, part));
    if (loadingPart === part) presenter.set({ loadingPart: null });
    if (loaded === null) showFailedDownload(presenter, isFullPage, partMissing(words, part), retry);
    else if (isEarlierFailureShown) presenter.set({ problem: null });
    return loaded;
  };
}
