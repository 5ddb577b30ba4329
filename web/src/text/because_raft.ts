// Why a controller quorum can or cannot decide, as sentences.

import type { QuorumFact } from '../engine/view';
import { duration, nodeName, plural, sentenceCase } from './quantity';

const afterTimeout: Record<string, string> = {
  leader: 'resigns, unless a majority fetches first',
  follower: 'asks for pre-votes, unless a fetch succeeds first',
  unattached: 'asks for pre-votes, unless it hears of a leader first',
  resigned: 'moves to the next epoch, unless it hears of a successor first',
};

export function quorumFactSentence(fact: QuorumFact): string {
  const who = 'node' in fact ? sentenceCase(nodeName(fact.node)) : '';
  switch (fact.kind) {
    case 'active':
      return `${who} is the active controller, in epoch ${fact.epoch}. It reaches ${fact.reached} of ${plural(fact.voters, 'voter')}, itself included, and a commit takes ${fact.needed}.`;
    case 'no-majority':
      return `The controllers have no majority: ${fact.reached} of ${plural(fact.voters, 'voter')} can work together, and it takes ${fact.needed}. Until then no leader is elected, no ISR changes and nothing is created.`;
    case 'electing':
      return 'No controller can decide at the moment. A majority of the voters can talk, and has yet to elect one.';
    case 'follows':
      return `${who} follows ${nodeName(fact.leader)} in epoch ${fact.epoch}${fact.isVoter ? '' : ', as an observer without a vote'}.`;
    case 'leads':
      return `${who} won the election of epoch ${fact.epoch}${fact.isActive ? ' and acts as the controller' : '. It is not active until a majority has its first record'}.`;
    case 'asks-for-votes':
      return `${who} asks for ${fact.preVote ? 'pre-votes' : 'votes'} in epoch ${fact.epoch}. It has ${fact.granted} of the ${fact.needed} it needs, and ${plural(fact.refused, 'refusal')}.`;
    case 'resigned':
      return `${who} led epoch ${fact.epoch} and has resigned.`;
    case 'knows-no-leader':
      return `${who} knows no leader of the quorum, and asks the controllers for one.`;
    case 'on-another-disk':
      return 'The voter set names a disk that it no longer has. It has no vote until it is removed and added again.';
    case 'uncommitted':
      return `${who} has ${plural(fact.records, 'uncommitted record')} in its metadata log.`;
    case 'times-out':
      return `In ${duration(fact.endsIn)} ${nodeName(fact.node)} ${afterTimeout[fact.role] ?? 'gives up this round, unless it is decided first'}.`;
    case 'answer-waits':
      return `${who} holds its answer to ${fact.api} until the metadata log is committed up to ${fact.offset}. The high watermark is ${fact.highWatermark}.`;
    case 'knows-old-leader':
      return `${who} still takes ${nodeName(fact.leader)} for the active controller. Its fetches of the metadata log have yet to find the new one.`;
  }
}
