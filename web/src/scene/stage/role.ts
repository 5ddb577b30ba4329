// The line above a replica's log, such as "follower · in sync · epoch 2": its role, and the details that follow it. Some details
// appear only while the caption is about them (`hasSign`). `replica.named` means that the controller names it as the leader.
// `replica.standing` compares the replica's own idea of its role with the controller's. `em` is the font size in px.

import { boardText } from '../../text/board';
import { stageText as text } from '../../text/stage';
import { roleLabel } from '../replica';
import type { PlacedReplica } from './grid';
import { labelWidth, smallFontSize } from './layout';
import { hasSign } from './subjects';

/** The space around the line, in em. */
const PADDING = 1.4;
/** Text widths are estimates, so they are enlarged by these factors. */
const SAFETY_FACTOR = { role: 1.15, line: 1.05 };

/** The words for the replica's role. If they do not fit, the part after their comma is dropped. */
export function roleOf({ replica, broker, rect, em }: PlacedReplica): string {
  if (replica.standing === 'leads') return text.leader;
  if (replica.standing === 'offline' && replica.named) return text.stillNamed;
  const hasMissedEpoch = replica.standing === 'believes-to-lead' && replica.named;
  const role = hasMissedEpoch ? text.leaderInOldEpoch(replica.leaderEpoch) : roleLabel(replica, broker);
  const neededWidth = labelWidth(role, em, { bold: true }) * SAFETY_FACTOR.role + PADDING * em;
  return neededWidth < rect.width ? role : role.replace(/,.*/, '');
}

function membershipDetails({ partition, replica, broker: { fenced } }: PlacedReplica): string[] {
  const { inElr, named, role, membership, broker } = replica;
  if (inElr) return [text.eligible];
  if (named) return [];
  if (membership === 'in' && role === 'offline') return [text.stillInIsr];
  // The controller has added the follower to the ISR, but the leader treats it as joining until the controller's answer arrives.
  if (membership === 'joining' && partition.isr.includes(broker)) return [text.joined, text.leaderUnaware];
  // The controller has removed a fenced follower from the ISR, but the leader waits for it until the news arrives.
  if (membership === 'out' && fenced && replica.counts) return [text.membership.out, text.leaderUnaware];
  return [text.membership[membership]];
}

/** How a follower differs from its leader: its log ends in a diverging epoch, or a rule that is off lets the leader ignore it. */
function disagreementDetails({ frame, partition, replica }: PlacedReplica): (string | false)[] {
  const leader = partition.replicas.find(({ standing }) => standing === 'leads');
  const lastEpoch = replica.epochs.at(-1)?.epoch;
  if (leader === undefined || lastEpoch === undefined || replica.role !== 'follower') return [];
  const diverges = replica.divergesAt !== null || !leader.epochs.some(({ epoch }) => epoch === lastEpoch);
  const isIgnored = replica.membership === 'in' && replica.behind > 0 && !replica.counts;
  return [
    diverges && hasSign(frame, 'epochs') && text.lastEpoch(lastEpoch),
    isIgnored && frame.board.rulesOff.length > 0 && text.notAwaited,
  ];
}

/** The details that may follow the role, the most important first. */
export function roleDetailsOf(placed: PlacedReplica): string[] {
  const { frame, partition, replica, broker } = placed;
  const linkToLeader = frame.board.links.find(({ from, to }) => from === broker.node && to === `b${partition.leader}`);
  return [
    replica.adding && boardText.adding,
    replica.removing && boardText.removing,
    ...membershipDetails(placed),
    partition.leader === null && partition.lastKnownElr.includes(broker.id) && text.ledLast,
    ['leads', 'follows'].includes(replica.standing) && hasSign(frame, 'epochs') && boardText.epoch(replica.leaderEpoch),
    ...disagreementDetails(placed),
    replica.preferred && hasSign(frame, 'preferred') && boardText.preferred,
    (frame.diskLayer || hasSign(frame, 'disks')) && boardText.flushedOffset(replica.flushed),
    broker.slowDisk > 0 && text.writeDelay(broker.slowDisk),
    !frame.isFreePlay && linkToLeader?.delay !== undefined && text.linkDelay(linkToLeader.delay),
    replica.logStartOffset > 0 && text.logStart(replica.logStartOffset),
  ].filter((detail) => detail !== false);
}

/** Joins as many of `details` as fit after the role. Earlier ones have priority. */
export function fitRoleDetails(panel: PlacedReplica & { role: string; roleIndent: number }, details: string[]): string {
  const { rect, em, role, roleIndent } = panel;
  const lineWidth = (rect.width - roleIndent - PADDING * smallFontSize(em)) / SAFETY_FACTOR.line;
  const fits = (line: string) => labelWidth(line, em) <= lineWidth - labelWidth(role, em, { bold: true });
  return details.reduce((line, detail) => (fits(`${line} · ${detail}`) ? `${line} · ${detail}` : line), '');
}

export const splitRoleDetails = (joined: string): string[] => joined.split(' · ').slice(1);
