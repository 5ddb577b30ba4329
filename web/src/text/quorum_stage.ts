// Words for the controller quorum, on the stage.

import type { ControllerView, MetadataBatchView, MetadataChange, QuorumMemberView, QuorumView } from '../engine/view';
import { boardText } from './board';
import { nodeName, offsets, plural } from './quantity';

/** The word on a batch's cell, and what the batch does. */
const changes: Record<MetadataChange, [string, (subject: string) => string]> = {
  elected: ['elected', (node) => `${nodeName(node)} leads the quorum`],
  voters: ['voters', (ids) => `the voters are ${ids}`],
  registered: ['register', (node) => `${nodeName(node)} is registered`],
  unregistered: ['forget', (node) => `${nodeName(node)} is unregistered`],
  fenced: ['fence', (node) => `${nodeName(node)} is fenced`],
  unfenced: ['unfence', (node) => `${nodeName(node)} is unfenced`],
  stopping: ['stop', (node) => `${nodeName(node)} is in controlled shutdown`],
  topic: ['topic', (name) => `topic ${name} is created`],
  deleted: ['delete', (name) => `topic ${name} is deleted`],
  leader: ['leader', (node) => `a partition's leader is ${nodeName(node)}`],
  isr: ['ISR', (ids) => `a partition's ISR is ${ids}`],
  replicas: ['assign', (name) => `replicas of ${name} are assigned`],
  config: ['config', () => 'a setting changes'],
  'producer-ids': ['ids for', (node) => `${nodeName(node)} gets a block of producer ids`],
};

export const quorumText = {
  controllers: 'controllers',
  log: 'metadata log',
  state: ({ state, majority, voters }: QuorumView) =>
    ({
      active: `${majority} of ${voters} must agree`,
      electing: 'election ahead',
      'no-majority': 'no majority',
    })[state],
  whyState: 'Why? The state of the controllers',
  cell: ({ change }: MetadataBatchView) => changes[change][0],
  change: ({ change, subject }: MetadataBatchView) => changes[change][1](subject),
  batchSaid: (batch: MetadataBatchView): string =>
    `${offsets(batch.offset, batch.records)}, epoch ${batch.epoch}: ${quorumText.change(batch)}${fateOf(batch)}`,
  idle: 'NoOp',
  logEnd: (offset: number) => `log ends at ${offset}`,
  uncommitted: (count: number) => `${plural(count, 'record')} not committed`,
  cutOff: (nodes: readonly string[]) => `cut off from ${nodes.join(', ')}`,
  isolated: 'cut off',
};

function fateOf({ committed, diverges }: MetadataBatchView): string {
  if (diverges) return '; will be cut';
  return committed === null ? '' : committed ? '; committed' : '; not known to be committed';
}

/** A controller's part in the quorum, in two or three words. */
export function roleWords(
  { state, active }: ControllerView,
  member: QuorumMemberView,
  { majority, state: ofQuorum }: QuorumView,
): string {
  if (state !== 'running' || member.role === null) return boardText.state[state];
  switch (member.role) {
    case 'leader':
      return active && ofQuorum === 'active' ? '★ active' : '☆ acts as leader';
    case 'follower':
      return `follows ${member.follows}`;
    case 'observer':
      return 'observer';
    case 'prospective':
      return `${member.votes} of ${majority} pre-votes`;
    case 'candidate':
      return `${member.votes} of ${majority} votes`;
    case 'resigned':
      return 'stepped down';
    case 'unattached':
      return member.votedFor === null ? 'has no leader' : `voted for ${member.votedFor}`;
  }
}
