// Short counts that stand in a tape's row or beside its name. Constants are in em.

import { overviewLabels } from '../../text/labels/overview';
import type { BoxLook } from '../../tokens/looks';
import type { Frame } from '../frame';
import type { Point } from '../geometry';
import { modeOf } from '../mode';
import { chip, isBold, type Shape } from '../shape';
import { numerals, type Typography } from '../typesetting';

const TAG = { height: 1.35, padding: 0.7, tightPadding: 0.15 };

/** Free play's count of lost records stays for good, so it says when the engine no longer reports them as news. */
export const isLossEarlier = (frame: Frame): boolean =>
  modeOf(frame).outlivesLosses && !!frame.board.problems?.some(({ kind }) => kind === 'past-loss');

/** After a partition's bare number, a cross before the count would read as a multiplication. */
export function lostWordings(frame: Frame, count: number, followsNumber = false): string[] {
  const { lost, lostEarlier, lostAfterNumber } = overviewLabels(frame.words);
  const longest = followsNumber ? lostAfterNumber : lost;
  const counts = numerals(count).map((numeral) => (followsNumber ? numeral : `✕${numeral}`));
  return [(isLossEarlier(frame) ? lostEarlier : longest)({ count }), ...counts, '✕'];
}

export const tagHeight = ({ small }: Typography): number => TAG.height * small;

/** The least width of a bold tag. */
export const tagWidth = (text: string, { small, measure }: Typography): number =>
  measure(text, small, true) + TAG.tightPadding * small;

/** The first wording that fits `maxWidth`, with its left edge and its middle at `at`. */
export function tagShape(
  part: string,
  look: BoxLook,
  wordings: readonly string[],
  at: Point,
  maxWidth: number,
  { small, measure }: Typography,
): Shape | undefined {
  const widthOf = (text: string) => measure(text, small, isBold(look));
  const text = wordings.find((wording) => widthOf(wording) + TAG.tightPadding * small <= maxWidth);
  if (text === undefined) return undefined;
  const height = TAG.height * small;
  const width = Math.min(maxWidth, widthOf(text) + TAG.padding * small);
  return chip(part, { x: at.x, y: at.y - height / 2, width, height }, look, text, small);
}
