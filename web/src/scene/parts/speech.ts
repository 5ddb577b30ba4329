// A message in flight is too small for a label. Its words stand still instead, as a note at
// its sender, such as "to controller: change the ISR". A message that is held or slow is noted where it is awaited.

import type { Speech } from '../../../types/explain';
import type { MessageView } from '../../../types/view';
import { boardLabels } from '../../text/labels/board';
import { stageLabels } from '../../text/labels/stage';
import { processName } from '../../text/process_name';
import type { Frame } from '../frame';
import { linkState } from '../message';
import { modeOf } from '../mode';
import { profileOf } from '../profile';
import { shownNotes, stageOf, worded } from './described';
import { type Note, PRIORITY } from './notes';
import type { MessageNotes, StagePlan } from './plan';
import { isLayerDrawn } from './subjects';

/** Whether a message is about the records of partitions, rather than about the cluster. */
export const isAboutRecords = ({ kind }: MessageView): boolean => /^(produce|fetch|consumer-fetch)/.test(kind);

export const speechOfMessage = (frame: Frame, { key }: MessageView): Speech | undefined =>
  stageOf(frame).speech.find((speech) => speech.key === key);

/** Whether a message is drawn only if the user asks for routine traffic. */
export function isRoutine(message: MessageView, frame: Frame): boolean {
  const { board } = frame;
  const { idle, kind, api, from, to, held } = message;
  // A message drawn on a cut connection would seem to be getting through.
  if (held && linkState(board.links, from, to) === 'cut') return true;
  if (isAboutRecords(message)) return !kind.startsWith('fetch') && (idle || kind === 'consumer-fetch');
  // Every broker fetches each change of the metadata. Only a quorum's story is about that.
  const isMetadata = kind.startsWith('metadata') && !(kind.startsWith('metadata-fetch') && board.quorum !== undefined);
  const isChatter =
    api === 'ApiVersions' ||
    (modeOf(frame).isForNewcomers &&
      board.groups === undefined &&
      board.quorum === undefined &&
      kind.startsWith('other'));
  return idle || isMetadata || isChatter;
}

/** The messages that lettered logs show. While a wait is shortened, passing ones would only flicker. */
export function shownMessages(frame: Frame): MessageView[] {
  const lasting = frame.board.messages.filter(({ held, transfer }) => held || transfer || !frame.skipsWait);
  return lasting.filter((message) => frame.idleMessages || !isRoutine(message, frame));
}

export function messageNotesOf(plan: StagePlan): MessageNotes {
  const { frame } = plan;
  const { words } = frame;
  const labels = stageLabels(words);
  const remarks = new Map<string, { node: string; partition: string | undefined; to: string[]; note: Note }>();
  const add = (node: string, partition: string | undefined, to: string[], wordings: string[], style: Partial<Note>) => {
    const [label = ''] = wordings;
    const key = `${node} ${partition} ${label}`;
    const receivers = [...new Set([...(remarks.get(key)?.to ?? []), ...to])];
    const addressed = receivers.length === 0 ? [] : [labels.saysTo({ receivers, words: label })];
    const note = { part: 'speech', wordings: [...addressed, ...wordings], startsLine: true, ...style };
    remarks.set(key, { node, partition, to: receivers, note });
  };
  for (const message of isLayerDrawn(frame, 'fetches') ? shownMessages(frame) : []) {
    const speech = speechOfMessage(frame, message);
    if (speech === undefined) continue;
    const { says, isRefusal, isNotedAtLog, wait } = speech;
    const partition = plan.partitions.find(({ name }) => name === speech.partition)?.name;
    const said = says === undefined || (isNotedAtLog && partition) ? [] : worded(frame, says);
    const style: Partial<Note> = isRefusal ? { look: 'fault', priority: PRIORITY.outcome } : { look: 'accent' };
    // A figure's rows have space for few words, and a fetch says something only when logs diverge.
    if (profileOf(frame).spellsOut && !isRefusal && isAboutRecords(message)) style.priority = PRIORITY.outcome + 2;
    const spoken = said.map((label) => (message.held ? `${label} (${boardLabels(words).held})` : label));
    if (said[0]) add(message.from, partition, [processName(words, message.to)], spoken, style);
    for (const { wordings, ...style } of shownNotes(frame, [wait?.note]))
      add(wait?.node ?? '', partition, [], wordings.slice(0, 1), style);
  }
  return (node, partition, isMain = true) =>
    [...remarks.values()].flatMap((remark) => {
      const isHere =
        partition === undefined || remark.partition === undefined ? isMain : remark.partition === partition;
      return remark.node === node && isHere ? remark.note : [];
    });
}
