// Adds consumer groups and transactions to the stage: a card for each group with its members, the state and the buttons
// of a transactional producer, the marks of saved offsets, and the last stable offset.

import type { GroupCard, MemberNotes } from '../../../../types/explain';
import type { ProducerView } from '../../../../types/view';
import { labelFor } from '../../../text/label_file';
import { layersLabels } from '../../../text/labels/layers';
import { stageLabels } from '../../../text/labels/stage';
import { processName } from '../../../text/process_name';
import { selectable } from '../../frame';
import { importanceOfProcess } from '../../importance';
import { brokersUsedBy, readNotes } from '../../parts/clients';
import { describedClient, describedPartition, shownNotes, stageOf } from '../../parts/described';
import { type Note, whyNote } from '../../parts/notes';
import type { Card, Extension, Member, StagePlan } from '../../parts/plan';
import { captionHighlights, isLayerDrawn } from '../../parts/subjects';
import type { Shape } from '../../shape';
import { isInSight } from '../grid';

/** Above every record that a member has read. */
const MEMBER_PRIORITY = 7;

function memberOf(plan: StagePlan, { node, notes, isUnwell }: MemberNotes): Member {
  const { frame } = plan;
  const isHighlighted = captionHighlights(frame, node);
  const name: Note = {
    part: 'member',
    wordings: [processName(frame.words, node)],
    look: isHighlighted ? 'strongAccent' : 'strong',
    priority: MEMBER_PRIORITY,
    ...selectable(frame, { kind: 'consumer', node }),
  };
  const state = shownNotes(frame, notes).map((note) => ({ ...note, isAttached: true }));
  const sources = isUnwell ? [] : brokersUsedBy(plan, node).brokers;
  const brief = [name, ...state.slice(0, Number(isUnwell))];
  const importance = importanceOfProcess(frame, node, isUnwell);
  const read = readNotes(plan, node);
  return { node, importance, brief, notes: [name, ...state], read, sources, isHighlighted, isUnwell };
}

function groupCard(plan: StagePlan, { name, lag, notes, members }: GroupCard): Card {
  const { frame, hasButtons } = plan;
  const labels = layersLabels(frame.words);
  const { question } = lag;
  const why =
    question && frame.canAct ? [whyNote(stageLabels(frame.words).why, question, labels.whyLag({ name }))] : [];
  const line = hasButtons && frame.board.groups?.find((group) => group.name === name)?.addMember;
  const nodes = members.map(({ node }) => node);
  return {
    kind: 'group',
    nodes,
    title: labels.name({ name }),
    entity: { kind: 'group', name },
    notes: [...shownNotes(frame, [lag]), ...why, ...shownNotes(frame, notes)],
    buttons: line ? [{ label: labels.addMember, description: labels.addMember, line }] : [],
    members: members.map((member) => memberOf(plan, member)),
  };
}

function withTransaction({ frame, hasButtons }: StagePlan, card: Card, { node, controls = [] }: ProducerView): Card {
  const labels = layersLabels(frame.words);
  const notes = shownNotes(frame, describedClient(frame, node)?.transaction);
  const buttons = (hasButtons ? controls : []).map(({ command, line }) => {
    const verb = labelFor(labels.buttons, command.replace('transaction ', '')) ?? command;
    return { label: verb, description: labels.buttonLabel({ verb, node }), line };
  });
  return { ...card, notes: [...notes, ...card.notes], buttons };
}

export const groupsAndTransactions: Extension = {
  labelFiles: { layers: layersLabels },

  plan(plan) {
    const { frame } = plan;
    const { producers } = frame.board;
    const { groups } = stageOf(frame);
    const groupCards = isLayerDrawn(frame, 'consumer') ? groups.map((group) => groupCard(plan, group)) : [];
    const isMember = ({ kind, nodes }: Card) =>
      kind === 'consumer' && groupCards.some((group) => group.nodes.includes(nodes[0] ?? ''));
    const cards = plan.cards.flatMap((card) => {
      const producer = producers.find(({ node, transaction }) => transaction && card.nodes.includes(node));
      if (producer) return withTransaction(plan, card, producer);
      return isMember(card) ? [] : card;
    });
    const firstConsumer = cards.findIndex(({ kind }) => kind === 'consumer');
    const hasTransactions = producers.some(({ transaction }) => transaction);
    const memberCount = groupCards.flatMap(({ nodes }) => nodes).length;
    // A partition is read by one member of each group.
    const markLines = Math.max(0, plan.markLines - memberCount) + 2 * groupCards.length + Number(hasTransactions);
    return {
      ...plan,
      markLines,
      cards: cards.toSpliced(firstConsumer < 0 ? cards.length : firstConsumer, 0, ...groupCards),
    };
  },

  notes: ({ described }, { frame }) => shownNotes(frame, [described?.coordinator]),

  draw({ plan, panels }) {
    const above = panels.flatMap(({ partition, replica, grid, row }): Shape[] => {
      const held = describedPartition(plan.frame, partition.name)?.marks.find(({ kind }) => kind === 'stable');
      if (held === undefined || replica.roleStatus !== 'leads' || !isInSight(grid, held.offset)) return [];
      const y = row.y + grid.cellTop - 4;
      const rect = { x: grid.xOf(held.offset) - 1.5, y, width: 3, height: grid.cellHeight + 8 };
      return [{ part: 'stable', rect, look: 'faultBar' }];
    });
    return { above };
  },
};
