// What the controllers of a quorum do after a person's act.

import type { Board, QuorumView } from '../engine/view';
import { listed, nodeName, sentenceCase, titleName } from './quantity';
import { type Caption, say } from './record_fate';

/** Null if the act is not about the controllers and one of them is active. */
export function quorumCaption({ controllers }: Board, quorum: QuorumView, line: string): Caption | null {
  const { state, majority, voters, members } = quorum;
  const isTouched = /^(add-controller|(?!config)\S+ (\S+ )*(c\d+|active|standby\d)\b)/.test(line);
  const isFault = /^(crash|stop|start|pause|resume|isolate|heal|power-loss|lose-disk|topic|elect) /.test(line);
  if (!isTouched && (state === 'active' || !isFault)) return null;
  if (state === 'no-majority')
    return say(
      'The controllers have no majority.',
      `${majority} of ${voters} must reach each other. Brokers that lead go on serving, but no leader, ISR or topic can change.`,
    );
  const active = controllers.find(({ active }) => active);
  if (state === 'electing' || active === undefined) return election(quorum, active?.node);
  const missing = controllers.filter(({ state }) => state !== 'running').map(({ node }) => nodeName(node));
  const epoch = members.find(({ node }) => node === active.node)?.epoch;
  const rest =
    missing.length === 0
      ? 'The others copy its metadata log if they can reach it.'
      : `${sentenceCase(listed(missing))} ${missing.length === 1 ? 'is' : 'are'} missing, and the quorum goes on.`;
  return say(
    `${titleName(active.node)} is active, in epoch ${epoch}.`,
    `${rest} A change counts once ${majority} of ${voters} voters have it.`,
  );
}

/** `former` is still active in its own eyes, but cannot reach a majority. */
function election({ members, majority }: QuorumView, former: string | undefined): Caption {
  const winner = members.find(
    ({ node, role, batches }) =>
      role === 'leader' && node !== former && batches.at(-1)?.change === 'elected' && !batches.at(-1)?.committed,
  );
  if (winner !== undefined)
    return say(
      `${titleName(winner.node)} has won epoch ${winner.epoch}.`,
      'It becomes active once a majority has copied the record that says so.',
    );
  const [candidate, prospective] = ['candidate', 'prospective'].map((wanted) =>
    members.find(({ role }) => role === wanted),
  );
  if (candidate !== undefined)
    return say(
      `${titleName(candidate.node)} asks for votes in epoch ${candidate.epoch}.`,
      `It needs ${majority}, its own included. Nobody votes for a log that is behind its own.`,
    );
  if (prospective !== undefined)
    return say(
      `${titleName(prospective.node)} asks whether the others would vote for it.`,
      'This pre-vote changes nothing yet. A voter that still counts on its leader says no.',
    );
  return say(
    'No controller can commit a change yet.',
    'Voters that do not hear from a leader elect a new one. Brokers go on serving meanwhile.',
  );
}
