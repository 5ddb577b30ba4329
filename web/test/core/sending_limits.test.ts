// What the caption says when steady sending has reached one of its limits, on the real engine.

import { expect, it } from 'vitest';
import { playFor } from '../fixtures/animation_frames';
import { openPage } from '../fixtures/page';

const STORY = 'cluster brokers=1\ntopic t assignment=1\nproducer shop acks=1 linger.ms=100\nbegin';

it('offers to switch sending back on only while the run can go on', { timeout: 240_000 }, async () => {
  const page = await openPage({ text: STORY });
  expect(page.store.act('produce t value=v rate=10000 endless=true from=shop\nrun 11s')).toBeNull();
  expect(page.text('.note')).toContain('Switch Keep sending back on');
  expect(page.store.act('run to 3599900ms')).toBeNull();
  await page.send({ kind: 'play', direction: 'forwards' });
  playFor(30_000);
  expect(page.text('.note')).toContain('a run is limited to one hour');
  expect(page.text('.note')).not.toContain('back on');
});
