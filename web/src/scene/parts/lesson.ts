// What a lesson changes in the stage's plan. A challenge keeps those of the usual buttons that make one of its moves,
// and an open question hides what would answer it.

import type { DescribedBoard } from '../../engine/explain';
import type { Control } from '../../engine/view';
import { type Move, movesNaming } from '../../model/subjects/moves';
import { stageLabels } from '../../text/labels/stage';
import type { Card, StagePlan } from './plan';

export function withMoves(plan: StagePlan, moves: readonly Move[]): StagePlan {
  const { frame, brokers, cards } = plan;
  const { controllers, producers, groups } = frame.board;
  const available = moves.filter(({ isAvailable }) => isAvailable);
  const limited = <Process extends { controls?: Control[] }>(process: Process): Process => ({
    ...process,
    controls: (process.controls ?? []).filter(({ line }) => available.some((move) => move.line === line)),
  });
  const withSendButton = (card: Card): Card => {
    const [send] =
      card.kind === 'producer' && card.sendsTo === undefined
        ? movesNaming(available, ...card.nodes).filter(({ isSend }) => isSend)
        : [];
    return send
      ? {
          ...card,
          buttons: [{ label: stageLabels(plan.frame.words).sendBriefly, description: send.label, line: send.line }],
        }
      : card;
  };
  const board = {
    ...frame.board,
    controllers: controllers.map(limited),
    producers: producers.map(limited),
    ...(groups && { groups: groups.map((group) => ({ ...group, addMember: null })) }),
  };
  return {
    ...plan,
    frame: { ...frame, board },
    brokers: brokers.map(limited),
    // Moves that are not available count too, so that the layout stays the same throughout.
    hasButtons: [...brokers, ...controllers].some(({ node }) => movesNaming(moves, node).length > 0),
    cards: cards.map(withSendButton),
  };
}

/** The engine knows that a record is lost long before the run shows it. This board does not tell. */
export function withoutLosses({ tallyWithoutForecasts, ...board }: DescribedBoard): DescribedBoard {
  const partitions = board.partitions.map((partition) => ({ ...partition, lost: [] }));
  return { ...board, partitions, ...(tallyWithoutForecasts && { tally: tallyWithoutForecasts }) };
}
