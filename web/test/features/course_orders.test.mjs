// @ts-check
// Pressing every move of a challenge does not win it, in any order and at any pace.
//
// HIGHWATER_ORDERS=120 tries that many orders at each pace, which for up to five moves are all.

import assert from 'node:assert/strict';
import { test } from 'vitest';
import { course } from '../../../tools/build/course.mjs';
import { chosenCount } from '../engine/seeds.mjs';
import { startEngine } from '../engine/shipped.mjs';

const ORDER_COUNT = chosenCount('HIGHWATER_ORDERS', 3);
/** What follows each press. After 12 s a silent broker has been fenced. */
const PACES = [null, 'run 1s', 'run 12s'];

const engine = startEngine();

/** @param {number} count @returns {number} */
const factorial = (count) => (count < 2 ? 1 : count * factorial(count - 1));

/**
 * Different orders of the moves. A step by a prime visits each order's number once.
 * @param {string[]} moves
 */
function ordersOf(moves) {
  const all = factorial(moves.length);
  return Array.from({ length: Math.min(all, ORDER_COUNT) }, (_, index) => {
    const left = [...moves];
    let number = ((index + 1) * 7919) % all;
    return moves.flatMap(() => {
      const place = number % left.length;
      number = Math.floor(number / left.length);
      return left.splice(place, 1);
    });
  });
}

/**
 * Whether the try is won although every button was pressed. One that is decided while time passes between two presses
 * has left a move out. Without a pace, only the win that needs no time at all comes before the last press.
 * @param {ReturnType<typeof engine.open>} start
 * @param {string[]} order
 * @param {string | null} pace
 */
function wins(start, order, pace) {
  const session = start.fork();
  const { moves, ending } = session.challenge() ?? assert.fail('it is no challenge');
  let { position } = session.timeline(0).end;
  const verdict = () => session.judge(position) ?? assert.fail('there is no verdict');
  const isOpen = () => verdict().solvedAt === null && !verdict().failed;
  const play = (/** @type {string | null} */ line) => {
    if (line !== null && isOpen()) position = session.act(position, line).position;
  };
  let isLeftOut = false;
  for (const line of order) {
    isLeftOut ||= pace !== null && !isOpen();
    if (verdict().available[moves.findIndex((move) => move.line === line)]) play(line);
    play(pace);
  }
  for (const line of ending ? [ending] : ['run 15s', 'run 45s']) play(line);
  const isWon = verdict().solvedAt !== null && !isLeftOut;
  session.free();
  return isWon;
}

for (const { kind, name, text } of course().flatMap(({ levels }) => levels)) {
  if (kind !== 'challenge') continue;
  test(`${name} is not won by pressing every move`, () => {
    const start = engine.open(text ?? '');
    const lines = start.challenge()?.moves.map(({ line }) => line) ?? [];
    const solution = start.challenge()?.solution.split('\n') ?? [];
    // The likeliest order to win begins with the solution's moves.
    const solutionFirst = [...new Set([...solution.filter((line) => lines.includes(line)), ...lines])];
    const orders = [solutionFirst, ...ordersOf(lines)];
    const won = PACES.flatMap((pace) =>
      orders.filter((order) => wins(start, order, pace)).map((order) => order.join(pace ? `; ${pace}; ` : '; ')),
    );
    start.free();
    assert.deepEqual(won, []);
  });
}
