// Texts for the controller quorum on the stage, where each batch of the metadata log is drawn as a cell.

import type { ControllerView, MetadataBatchView, MetadataChange, QuorumMemberView, QuorumView } from '../engine/view';
import { boardText } from './board';
import { nodeName, offsetRange, plural } from './quantity';

/**
 * For each kind of metadata change: the two lines on its cell, and a description. `%` is the topic, process or ISR that
 * it names.
 */
const changes: Record<MetadataChange, [string, string, string]> = {
  elected: ['new', 'leader', '% leads the quorum'],
  voters: ['voters', '%', 'the voters are %'],
  registered: ['%', 'starts', '% is registered'],
  unregistered: ['%', 'removed', '% is unregistered'],
  fenced: ['%', 'gone', '% is fenced'],
  unfenced: ['%', 'ready', '% is unfenced'],
  stopping: ['%', 'stops', '% is in controlled shutdown'],
  topic: ['topic', '%', 'topic % is created'],
  deleted: ['delete', '%', 'topic % is deleted'],
  leader: ['%', 'leads', "a partition's leader is %"],
  isr: ['in sync', '%', "a partition's ISR is %"],
  replicas: ['assign', '%', 'replicas of % are assigned'],
  config: ['setting', 'changed', 'a setting changes'],
  'producer-ids': ['producer', 'ids', '% gets a block of producer ids'],
};

/** The entry of `changes` with `%` filled in: [first line, second line, description]. */
function wordsFor({ change, subject }: MetadataBatchView): string[] {
  const isTopic = ['topic', 'deleted', 'replicas'].includes(change);
  return changes[change].map((words) => words.replace('%', () => (isTopic ? subject : nodeName(subject))));
}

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
  cellLines: (batch: MetadataBatchView) => wordsFor(batch).slice(0, 2),
  batchDescription: (batch: MetadataBatchView): string =>
    `${offsetRange(batch.offset, batch.records)}, epoch ${batch.epoch}: ${wordsFor(batch)[2]}${commitNote(batch)}`,
  emptyBatch: 'empty',
  logEnd: (offset: number) => `log ends at ${offset}`,
  uncommitted: (count: number) => `${plural(count, 'record')} not committed`,
  cutOff: (nodes: readonly string[]) => `cut off from ${nodes.map(nodeName).join(', ')}`,
  isolated: 'cut off',
};

function commitNote({ committed, diverges }: MetadataBatchView): string {
  if (diverges) return '; will be cut';
  if (committed === null) return '';
  return committed ? '; committed' : '; not known to be committed';
}

/**
 * A controller's role in the quorum, in two or three words. A leader that has been replaced or has no majority "acts as
 * leader".
 */
export function controllerRoleLabel(controller: ControllerView, member: QuorumMemberView, quorum: QuorumView): string {
  if (controller.state !== 'running' || member.role === null) return boardText.state[controller.state];
  const labels = {
    leader: controller.active && quorum.state === 'active' ? '★ active' : '☆ acts as leader',
    follower: 'follows',
    observer: 'observer',
    prospective: 'seeks votes',
    candidate: `${member.votes} of ${quorum.majority} votes`,
    resigned: 'stepped down',
    unattached: member.votedFor === null ? 'has no leader' : 'has voted',
  };
  return labels[member.role];
}
