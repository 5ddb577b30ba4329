// Makes the plan that every picture starts from: which partitions, brokers and cards are on the stage.

import { MAX_STAGE_BROKERS } from '../../model/subjects/picture';
import type { Frame } from '../frame';
import { IMPORTANCE, importanceOfProcess } from '../importance';
import { modeOf } from '../mode';
import { clientCards } from './clients';
import { withoutLosses } from './lesson';
import type { Card, Extension, StagePlan } from './plan';
import { brokersInUse, brokersOnStage, partitionsOnStage, partitionViews } from './selection';
import { hasLagLine, markedConsumers } from './subjects';

/**
 * Returns up to two smaller plans, for a fixed box that is too short for the `whole` plan. The first hides the brokers
 * that hold none of the partitions on the stage and are not in trouble. The second keeps only one partition, with its
 * brokers and those that the caption names.
 */
export function shorterPlans(frame: Frame, whole: StagePlan): StagePlan[] {
  const plans = [whole];
  for (const least of [IMPORTANCE.trouble, IMPORTANCE.named]) {
    const partitions = least === IMPORTANCE.named ? whole.partitions.slice(0, 1) : whole.partitions;
    const count = brokersInUse(frame, whole.brokers, partitions, least).length;
    if (count < (plans.at(-1)?.brokers.length ?? 0)) plans.push(stagePlan(frame, whole.extensions, least));
  }
  return plans.slice(1);
}

/** A card is as important as its most important process. The card that has the send button is never hidden. */
function importanceOfCard(frame: Frame, { kind, nodes, notes, members = [], isHighlighted, sendsTo }: Card): number {
  const hasError = notes.some(({ isError }) => isError);
  return Math.max(
    sendsTo === undefined ? IMPORTANCE.rest : IMPORTANCE.picked,
    // There is a card of metrics only because a caption names them.
    isHighlighted || kind === 'metrics' ? IMPORTANCE.named : IMPORTANCE.rest,
    ...nodes.map((node) => importanceOfProcess(frame, node, hasError)),
    ...members.map(({ importance }) => importance),
  );
}

/**
 * If the cluster has more brokers than the stage has rows, only one partition is shown. A broker that holds none of the
 * shown partitions gets a row only if its importance is at least `least`.
 */
export function stagePlan(given: Frame, extensions: readonly Extension[] = [], least = IMPORTANCE.rest): StagePlan {
  const board = given.hidesForecasts ? withoutLosses(given.board) : given.board;
  const labelFiles = Object.assign({}, ...extensions.map((extension) => extension.labelFiles));
  const frame = { ...given, board, labelFiles };
  const { timeline, canAct, hasTakenOver } = frame;
  const names = partitionsOnStage(frame);
  const isSingle = board.brokers.length > MAX_STAGE_BROKERS || least === IMPORTANCE.named;
  const partitions = partitionViews(frame, isSingle ? names.slice(0, 1) : names);
  const offered = brokersOnStage(frame, partitions);
  const brokers = brokersInUse(frame, offered, partitions, least);
  const isReadersTurn =
    modeOf(frame).isHandsOn ||
    hasTakenOver ||
    timeline.captions.length === 0 ||
    timeline.acts.some(({ isUserAction }) => isUserAction);
  const hasButtons = canAct && isReadersTurn;
  const plain: StagePlan = {
    frame,
    partitions,
    brokers,
    omittedBrokers: offered.filter((broker) => !brokers.includes(broker)),
    hasButtons,
    cards: clientCards(frame, partitions, hasButtons),
    markLines: markedConsumers(frame).length + Number(hasLagLine(frame)),
    noteLines: 0,
    diskLines: 0,
    dividers: brokers.map(() => 0),
    extensions,
  };
  const extended = extensions.reduce((plan, extension) => extension.plan?.(plan) ?? plan, plain);
  return { ...extended, cards: extended.cards.map((card) => ({ ...card, importance: importanceOfCard(frame, card) })) };
}
