// The steps of the change that "Would our settings lose a record?" recommends.

import { expect, test } from 'vitest';
import type { Decision } from '../../src/engine/plan';
import { type Answer, adviceView } from '../../src/features/find_loss/decision_view';
import defaultAnswer from '../../src/features/find_loss/default_answer.json';
import { englishWords } from '../../src/text/words';
import { View } from '../fixtures/view';

function stepsFor(weakest: Partial<Decision['weakest']>, rest: Partial<Decision>): string[] {
  const recorded = defaultAnswer as unknown as Decision;
  const decision = { ...recorded, ...rest, weakest: { ...recorded.weakest, ...weakest } };
  const draw = () => adviceView({ words: englishWords, request: {}, decision } as Answer);
  return new View(draw, async () => {}).texts('.check-line');
}

test('ephemeral storage gets a line to copy if Strimzi provides it, and otherwise the line to look at', () => {
  const ephemeral: Partial<Decision['weakest']> = { weaknesses: ['ephemeral-storage'], changes: [] };
  const facts: Decision['facts'] = [{ fact: 'storage', value: 'ephemeral', origin: 'read', line: 12 }];
  expect(stepsFor(ephemeral, { facts, isStrimzi: true })).toEqual([expect.stringContaining('type: persistent-claim')]);
  expect(stepsFor(ephemeral, { facts })).toEqual([expect.stringContaining('See line 12')]);
});

test('brokers are added first, and only if the input shows too few', () => {
  const changes: Decision['weakest']['changes'] = [{ name: 'replication.factor', value: '3' }];
  expect(stepsFor({ changes }, { brokers: 1 })[0]).toContain('Add 2 brokers');
  for (const brokers of [3, null]) expect(stepsFor({ changes }, { brokers })).toHaveLength(1);
});

test('a minimum above the replication factor is lowered while the replicas are added', () => {
  const changes: Decision['weakest']['changes'] = [{ name: 'replication.factor', value: '3' }];
  const stepWith = (minimum: number) =>
    stepsFor({ changes, case: { topic: 't', copies: 1, settings: [`min.insync.replicas=${minimum}`] } }, {})[0];
  expect(stepWith(2)).toContain('min.insync.replicas=1');
  expect(stepWith(1)).not.toContain('min.insync.replicas');
});
