// The inspector for a controller of a quorum.

import type { ControllerView, QuorumMemberView, QuorumView } from '../engine/view';
import { fact, type Inspection } from './inspection';
import { offsets, sentenceCase, titleName } from './quantity';
import { quorumText } from './quorum_stage';

const roles: Record<NonNullable<QuorumMemberView['role']>, string> = {
  leader: 'It writes the metadata log. A change counts once a majority has it.',
  follower: 'It fetches the metadata log from the leader, ready to take over.',
  observer: 'It fetches the metadata log, but has no vote and counts for no majority.',
  unattached: 'It knows no leader. It waits for one, or for its election time-out.',
  prospective: 'It asks whether the others would vote for it, before it raises the epoch.',
  candidate: 'It has raised the epoch, voted for itself, and asks for votes.',
  resigned: 'It has given up leading, and writes nothing.',
};

export function inspectVoter(controller: ControllerView, member: QuorumMemberView, quorum: QuorumView): Inspection {
  const { role, broker } = member;
  const batches = member.batches
    .toReversed()
    .map((batch) =>
      fact(offsets(batch.offset, batch.records), `epoch ${batch.epoch}`, `${sentenceCase(quorumText.change(batch))}.`),
    );
  return {
    title: titleName(member.node),
    notes: [
      `The quorum needs ${quorum.majority} of its ${quorum.voters} voters to elect or to commit. Producers' records never pass through it.`,
      ...(broker === null ? [] : [`It is one process with broker ${broker}: what stops one stops both.`]),
    ],
    facts: [
      fact('state', controller.state, ''),
      fact('active', controller.active, 'The one that decides: registrations, fencing, elections, the ISR.'),
      ...(role === null ? [] : [fact('current-state', role, roles[role])]),
      fact('current-epoch', member.epoch, 'Grows with every election. Each has at most one leader.'),
      fact('current-vote', member.votedFor ?? 'none', 'Its vote in that election. It is kept on disk.'),
      fact(
        'log-end-offset',
        controller.metadataOffset,
        'An idle quorum appends empty records, which the stage leaves out.',
      ),
      fact(
        'high-watermark',
        member.highWatermark ?? 'not known',
        'A majority has everything below, as far as it knows.',
      ),
    ],
    parts: [{ title: 'Newest changes in its metadata log', facts: batches }],
  };
}
