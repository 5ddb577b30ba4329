// Chooses the texts for the controller quorum on the stage, where each batch of the metadata log is drawn as a cell.

import type { ControllerView, MetadataBatchView, QuorumMemberView, QuorumView } from '../engine/view';
import { boardWords } from './labels/board';
import { quorumWords as words } from './labels/quorum';
import { nodeName } from './phrases';

function changeOf({ change, subject }: MetadataBatchView) {
  const isTopic = ['topic', 'deleted', 'replicas'].includes(change);
  return { change, subject: isTopic ? subject : nodeName(subject) };
}

export function cellLines(batch: MetadataBatchView): string[] {
  const change = changeOf(batch);
  return [words.firstLine(change), words.secondLine(change)];
}

export function batchDescription(batch: MetadataBatchView): string {
  const { offset, records, epoch } = batch;
  const change = words.change(changeOf(batch));
  return words.batchDescription({ offset, records, epoch, change, state: commitState(batch) });
}

function commitState({ committed, diverges }: MetadataBatchView): string {
  if (diverges) return 'diverges';
  if (committed === null) return 'unknown';
  return committed ? 'committed' : 'uncommitted';
}

export function controllerRoleLabel(controller: ControllerView, member: QuorumMemberView, quorum: QuorumView): string {
  if (controller.state !== 'running' || member.role === null) return boardWords.state[controller.state];
  return words.role({
    role: member.role,
    isActive: controller.active && quorum.state === 'active',
    votes: member.votes,
    majority: quorum.majority,
    hasVoted: member.votedFor !== null,
  });
}
