// What happened in the controller quorum, as sentences.

import type { Event } from '../engine/view';
import { nodeName, offsets, sentenceCase } from './quantity';

type Of<Kind> = Extract<Event, { kind: Kind }>;
type QuorumEvent = Of<
  | `metadata-${'appended' | 'committed' | 'truncated'}`
  | `controller-${'activated' | 'found'}`
  | 'quorum-role-changed'
  | 'vote-answered'
  | 'voters-changed'
  | 'not-controller'
  | 'raft-halted'
>;

const subject = (node: string) => sentenceCase(nodeName(node));

export function quorumSentence(event: QuorumEvent): string {
  switch (event.kind) {
    case 'quorum-role-changed':
      return `${subject(event.controller)} ${roleChanged(event)}`;
    case 'vote-answered':
      return `${subject(event.voter)} ${voteAnswered(event)}`;
    case 'controller-activated':
      return `${subject(event.controller)} became the active controller in epoch ${event.epoch}. Every unfenced broker got a fresh session.`;
    case 'metadata-appended':
      return `${subject(event.controller)} ${event.as_leader ? 'wrote' : 'copied'} ${offsets(event.from, event.to - event.from)} of the metadata log.`;
    case 'metadata-committed':
      return `${subject(event.controller)} committed the metadata log below offset ${event.to}.`;
    case 'metadata-truncated':
      return `${subject(event.node)} cut its metadata log: ${event.from} → ${event.to}. The leader does not have those records.`;
    case 'voters-changed':
      return `${subject(event.controller)} wrote a voter set ${event.added ? 'with' : 'without'} ${nodeName(event.voter)}. It counts at once, before it is committed.`;
    case 'controller-found':
      return `Broker ${event.broker} learnt that ${nodeName(event.controller)} leads the quorum.`;
    case 'not-controller':
      return `${subject(event.asker)} got NOT_CONTROLLER from ${nodeName(event.controller)}. It will ask again.`;
    case 'raft-halted':
      return `${subject(event.node)} halted. What the quorum told it contradicts its own disk.`;
  }
}

function roleChanged({ role, epoch }: Of<'quorum-role-changed'>): string {
  switch (role) {
    case 'prospective':
      return `heard from no leader and asked for pre-votes. Its epoch stays ${epoch}.`;
    case 'candidate':
      return `stood for election in epoch ${epoch} and voted for itself.`;
    case 'leader':
      return `won epoch ${epoch}. It is not active until a majority has its first record.`;
    case 'resigned':
      return `gave up the leadership of epoch ${epoch}.`;
    case 'unattached':
      return `moved to epoch ${epoch}, in which it knows no leader.`;
    default:
      return `followed the leader of epoch ${epoch}${role === 'observer' ? ', without a vote' : ''}.`;
  }
}

const refusals: Record<string, string> = {
  'has-leader': 'it still has a leader',
  'already-voted': 'it has already voted in this epoch',
  'log-behind': 'its own log is more up to date',
};

function voteAnswered({ candidate, epoch, pre_vote: preVote, verdict }: Of<'vote-answered'>): string {
  const what = `${nodeName(candidate)} its ${preVote ? 'pre-vote' : `vote for epoch ${epoch}`}`;
  return verdict === 'granted' ? `gave ${what}.` : `refused ${what}: ${refusals[verdict]}.`;
}
