// The course's levels, played with the buttons of their lessons while animation frames pass.

import { nothing } from 'lit/html.js';
import { expect, it } from 'vitest';
import { exerciseOf } from '../../features/course/exercise';
import type { LessonContext } from '../../features/course/lesson_context';
import { chapters, storyOfLevel } from '../../src/engine/course';
import type { Driver } from '../../src/model/store/driver';
// @ts-expect-error: a script without types.
import { buttonsOfSolution, isSpan } from '../browser/solution_buttons.mjs';
import { elapsedMs, playFor } from '../fixtures/animation_frames';
import { openPage } from '../fixtures/page';
import { partsOf } from '../fixtures/shapes';

const challenges = chapters.flatMap(({ levels }) => levels).filter(({ kind }) => kind === 'challenge');

async function openLevel(name: string) {
  const story = storyOfLevel(name) ?? expect.unreachable(name);
  const page = await openPage(story, { reducedMotion: false });
  const { store } = page;
  const driver: Driver = { handle: (intent) => lesson.intercept?.(intent) ?? false };
  const follow = () => Object.assign(driver, { stage: lesson.update(store.state.shownRun) });
  const context: LessonContext = {
    store,
    steer: store.drive(driver),
    notes: { hints: 0, answers: {} },
    saveNotes: (change) => void Object.assign(context.notes, change),
    redraw() {},
    progress: () => null,
    recordProgress() {},
    formerNames: () => ({}),
    goalQuestions: () => null,
    dispatch() {},
    openNextLevel() {},
  };
  const lesson = exerciseOf(context, story.text);
  page.followers.push(follow);
  follow();
  return { page, card: page.view(() => lesson.view(page.shownRun, nothing)), text: story.text };
}

it.each(challenges)('$name is solved through Let it run, within 3 s', async ({ name }) => {
  const { page, card, text } = await openLevel(name);
  let playedMs = 0;
  for (const button of buttonsOfSolution(text)) {
    if (card.all('[data-outcome=solved]').length > 0) break;
    await (isSpan(button) ? card.fill('How far to let it run', button) : card.press(button));
    const start = elapsedMs();
    while (page.store.state.playing !== null && elapsedMs() - start < 10_000) playFor(100);
    playedMs = elapsedMs() - start;
  }
  expect(card.text('.verdict')).toMatch(/^Solved in/);
  expect(playedMs).toBeLessThanOrEqual(3000);
});

it('a challenge has one button for time, which goes as far as the list beside it says', async () => {
  const { page, card } = await openLevel('alive_but_out');
  expect(card.buttons('.challenge-time')).toEqual(['Let it run']);
  const start = page.shownRun.time;
  await card.fill('How far to let it run', 'for 1 s');
  // The second press comes while the first second is still playing.
  for (const _ of [1, 2]) await card.press('Let it run');
  await page.playToRest();
  expect(page.shownRun.time - start).toBe(2_000_000);
});

it('an open question hides the countdown that would answer it', async () => {
  const { page, card } = await openLevel('when_the_leader_dies');
  await page.press(/^Next: crash/);
  await page.until(() => card.text('.answers').includes('Less than a second'));
  expect(partsOf(page.shapes(), 'timer')).toEqual([]);
  await card.press(/Less than a second/);
  expect(partsOf(page.shapes(), 'timer')).not.toEqual([]);
});
