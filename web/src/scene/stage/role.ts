// The line above a replica's log, such as "follower · in sync · epoch 2": its role, and the details that follow it.
// Some details appear only while the caption (the text that explains the picture) is about them. `replica.named`: the
// controller lists it as leader. `replica.standing` compares the replica's own idea of its role with the controller's.
// `em` is the font size in px.

import { labelFor } from '../../text/label_file';
import { boardWords } from '../../text/labels/board';
import { stageWords as text } from '../../text/labels/stage';
import { roundedMicros } from '../../text/quantity';
import { clamp, freeStretches, type Point, type Rect } from '../geometry';
import { roleLabel } from '../replica';
import type { PlacedReplica } from './grid';
import { labelWidth, smallFontSize } from './layout';
import { isCaptionAbout } from './subjects';

export interface RoleLine extends PlacedReplica {
  role: string;
  /** The labels after the role, such as "in sync" and "epoch 2". */
  roleDetails: readonly string[];
  /** What the text keeps clear of: arrows, and whatever else is drawn above or below the records. */
  obstacles: readonly Rect[];
}

/** In em: the space between the panel's edges and the text's box. Both sides are added up. */
const MARGIN = 0.8;
/** In em: the padding in the text's box. Both sides are added up. */
const PADDING = 0.6;
/** Text widths are estimates, so they are enlarged by these factors. */
export const SAFETY_FACTOR = { role: 1.15, line: 1.05 };

/** The words for the replica's role, or its short form if they do not fit. */
export function roleOf({ replica, broker, rect, em }: PlacedReplica): string {
  if (replica.standing === 'leads') return text.leader;
  if (replica.standing === 'offline' && replica.named) return broker.state === 'down' ? text.stillNamed : text.named;
  const hasMissedEpoch = replica.standing === 'believes-to-lead' && replica.named;
  const role = hasMissedEpoch ? text.leaderInOldEpoch({ epoch: replica.leaderEpoch }) : roleLabel(replica, broker);
  const neededWidth = labelWidth(role, em, { bold: true }) * SAFETY_FACTOR.role + (MARGIN + PADDING) * em;
  if (neededWidth < rect.width) return role;
  return hasMissedEpoch ? text.shortRoles.leaderInOldEpoch : (labelFor(text.shortRoles, replica.standing) ?? role);
}

function membershipDetails({ replica }: PlacedReplica): string[] {
  const { inElr, named: isNamedLeader, role, membership, leaderUnaware } = replica;
  if (inElr) return [text.eligible];
  if (isNamedLeader) return [];
  if (membership === 'in' && role === 'offline') return [text.stillInIsr];
  if (leaderUnaware) return [membership === 'joining' ? text.joined : text.membership[membership], text.leaderUnaware];
  return [text.membership[membership]];
}

/**
 * How a follower differs from its leader: its log ends in a diverging epoch, or a safety rule is off and the leader
 * ignores it.
 */
function disagreementDetails({ frame, replica }: PlacedReplica): (string | false)[] {
  const { divergingEpoch, ignoredByLeader = false } = replica;
  return [
    divergingEpoch !== undefined && isCaptionAbout(frame, 'epochs') && text.lastEpoch({ epoch: divergingEpoch }),
    ignoredByLeader && frame.board.rulesOff.length > 0 && text.notAwaited,
  ];
}

/** The details that may follow the role, the most important first. */
export function roleDetailsOf(placed: PlacedReplica): string[] {
  const { frame, partition, replica, broker } = placed;
  const linkToLeader = frame.board.links.find(({ from, to }) => from === broker.node && to === `b${partition.leader}`);
  const agreesWithController = replica.standing === 'leads' || replica.standing === 'follows';
  return [
    replica.adding && boardWords.adding,
    replica.removing && boardWords.removing,
    ...membershipDetails(placed),
    partition.leader === null && partition.lastKnownElr.includes(broker.id) && text.ledLast,
    partition.leader === null && partition.lastKnownElr.length > 0 && !replica.inElr && text.notEligible,
    agreesWithController && isCaptionAbout(frame, 'epochs') && boardWords.epoch({ epoch: replica.leaderEpoch }),
    ...disagreementDetails(placed),
    replica.preferred && isCaptionAbout(frame, 'preferred') && boardWords.preferred,
    (frame.diskLayer || isCaptionAbout(frame, 'disks')) && boardWords.flushedOffset({ offset: replica.flushed }),
    broker.slowDisk > 0 && text.writeDelay({ micros: roundedMicros(broker.slowDisk) }),
    !frame.isFreePlay &&
      linkToLeader?.delay !== undefined &&
      text.linkDelay({ micros: roundedMicros(linkToLeader.delay) }),
    replica.logStartOffset > 0 && text.logStart({ offset: replica.logStartOffset }),
  ].filter((detail) => detail !== false);
}

/** The text after a role: " · in sync · epoch 2". */
export const detailsText = (details: readonly string[]): string => details.map((detail) => ` · ${detail}`).join('');

/** The width in px of the box around a role and its details. */
const boxWidth = (role: string, details: string, em: number) =>
  (labelWidth(role, em, { bold: true }) + labelWidth(details, em)) * SAFETY_FACTOR.line + PADDING * smallFontSize(em);

/** As many of `details` as fit after the role. Earlier ones have priority. */
export function fitRoleDetails({ rect, em, role }: PlacedReplica & { role: string }, details: string[]): string[] {
  const fits = (line: string[]) => boxWidth(role, detailsText(line), em) <= rect.width - MARGIN * smallFontSize(em);
  const fitting: string[] = [];
  for (const detail of details) if (fits([...fitting, detail])) fitting.push(detail);
  return fitting;
}

/** Breaks the line where an obstacle is in the way. It goes on after the obstacle, and then below the records. */
export function rolePieces({ rect, grid, em, role, roleDetails, obstacles }: RoleLine) {
  const smallEm = smallFontSize(em);
  // The role moves down from the panel's edge only as far as that leaves a line for the labels of brackets.
  const y = rect.y + clamp(grid.cellsTop - 2.8 * smallEm, 0.2 * smallEm, 0.6 * smallEm);
  const above = { x: rect.x + 0.55 * smallEm, y, width: rect.width - MARGIN * smallEm, height: 1.2 * smallEm };
  const below = { ...above, y: rect.y + grid.cellsTop + grid.cellHeight + 0.25 * smallEm };
  const stretches = (grid.hasNotes ? [above, below] : [above]).flatMap((line) => freeStretches(line, obstacles));
  const unplaced = [role, ...roleDetails];
  const pieces: (Point & { bold: string; plain: string })[] = [];
  for (const stretch of stretches) {
    const bold = pieces.length === 0 ? role : '';
    const plainOf = (labels: string[]) => (bold === '' ? labels.join(' · ') : detailsText(labels.slice(1)));
    const candidates = unplaced.map((_, last) => plainOf(unplaced.slice(0, last + 1)));
    const fittingCount = candidates.filter((plain) => boxWidth(bold, plain, em) <= stretch.width).length;
    if (fittingCount > 0) pieces.push({ ...stretch, bold, plain: plainOf(unplaced.splice(0, fittingCount)) });
  }
  // With too little space the line stays whole, and arrows pass behind it.
  return unplaced.length === 0 ? pieces : [{ ...above, bold: role, plain: detailsText(roleDetails) }];
}
