import { expect, it } from 'vitest';
import { comingAct } from '../../src/text/coming';

it('names what the story is about to do to a process, and nothing else that it does', () => {
  expect(comingAct({ command: 'crash', processes: ['b1'] })).toBe('crash broker 1');
  expect(comingAct({ command: 'stop', processes: ['b1', 'b2'] })).toBe('stop broker 1 and broker 2');
  expect(comingAct({ command: 'stop', processes: ['c1', 'c2'] })).toBe('stop controllers 1 and 2');
  expect(comingAct({ command: 'produce', processes: ['producer'] })).toBeNull();
});
