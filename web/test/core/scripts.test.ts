// The time limit and the retries of scripts that load on demand. The sources count as bundled by an embedder here. For
// the package's own files in real browsers, see web/test/webdriver/downloads.test.mjs.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Retries } from '../../src/element/retries';
import { importScript, stuckScripts } from '../../src/engine/scripts';
import { noticeIfReloadNeeded } from '../../src/model/store/downloads';
import { partMissing, problemText } from '../../src/text/problem';
import { englishWords } from '../../src/text/words';

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('navigator', { onLine: true });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  stuckScripts.clear();
});

const refused = () => Promise.reject(new Error('status 503'));

async function offeredRecovery() {
  const problem = partMissing(englishWords, 'share');
  return problemText(englishWords, (await noticeIfReloadNeeded(englishWords, true, problem)) ?? problem).recovery;
}

test('a script that is not answered fails after 20 s, and is used if it arrives later', async () => {
  const late = new Promise((resolve) => setTimeout(resolve, 28_000, 'exports'));
  const first = importScript('late', () => late).catch(String);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(await first).toBe('Error: no answer for highwater-playground.late.js in 20 s');
  const second = importScript('late', () => late);
  await vi.advanceTimersByTimeAsync(8_000);
  expect(await second).toBe('exports');
});

test('a reload is offered once a script has failed twice while online, and until it has loaded', async () => {
  const load = vi.fn<() => Promise<unknown>>(refused);
  const recoveryAfterAttempt = async (onLine: boolean) => {
    vi.stubGlobal('navigator', { onLine });
    await importScript('failing', load).catch(() => {});
    return offeredRecovery();
  };
  expect(await recoveryAfterAttempt(true)).toBe('try-again');
  expect(await recoveryAfterAttempt(false)).toBe('try-again');
  expect(await recoveryAfterAttempt(true)).toBe('reload');
  load.mockResolvedValue('exports');
  expect(await recoveryAfterAttempt(true)).toBe('try-again');
});

test.each([
  ['until one succeeds', 2, [0, 2, 7]],
  ['five times, and then when the browser is online again', Number.POSITIVE_INFINITY, [0, 2, 7, 17, 37, 77]],
])('a download in the background is retried after growing pauses, %s', async (_, failures, expectedSeconds) => {
  const start = Date.now();
  const seconds: number[] = [];
  const window = new EventTarget();
  for (const name of ['addEventListener', 'removeEventListener'] as const)
    vi.stubGlobal(name, window[name].bind(window));
  const retries = new Retries();
  const attempt = () => seconds.push((Date.now() - start) / 1000) > failures || retries.schedule(attempt);
  attempt();
  await vi.runAllTimersAsync();
  expect(seconds).toEqual(expectedSeconds);

  window.dispatchEvent(new Event('online'));
  const isStillMissing = failures > expectedSeconds.length;
  expect(seconds).toHaveLength(expectedSeconds.length + Number(isStillMissing));
  retries.reset();
  window.dispatchEvent(new Event('online'));
  expect(seconds).toHaveLength(expectedSeconds.length + Number(isStillMissing));
});
