// Says which marks stand below a partition's logs. foot.ts draws them.
//
// A picture that is about a consumer and the followers shows the two lags: one bar from the consumer's position to the
// high watermark, and one from the slowest follower's log end to the leader's.

import type { PartitionNotes } from '../../../types/explain';
import type { PartitionView } from '../../../types/view';
import { boardLabels } from '../../text/labels/board';
import { stageLabels } from '../../text/labels/stage';
import { processName } from '../../text/process_name';
import type { Frame } from '../frame';
import { importanceOfProcess } from '../importance';
import { modeOf } from '../mode';
import { describedPartition, shownNotes } from '../parts/described';
import type { Mark, StagePlan } from '../parts/plan';
import { captionHighlights, drawsLags, isCaptionAbout, markedConsumers } from '../parts/subjects';
import { profileOf } from '../profile';
import { consumerPositionsOn } from '../replica';

type Lags = NonNullable<PartitionNotes['lags']>;

/** The page adds the lag to the mark of a consumer that the caption is about. A group has a mark for its own. */
function tellsLag(frame: Frame, node: string): boolean {
  const { board } = frame;
  const isSubject = captionHighlights(frame, node) || isCaptionAbout(frame, 'consumer');
  const readsAll = board.consumers.some((it) => it.node === node && it.isolation !== 'read_committed');
  return (
    profileOf(frame).hasDetail && modeOf(frame).followsCaptions && board.groups === undefined && isSubject && readsAll
  );
}

/** Where a consumer without a group would resume, if that is behind its position. A group has a mark of its own. */
function savedMark(frame: Frame, node: string, name: string, position: number): Mark | undefined {
  const { board, words } = frame;
  if (!isCaptionAbout(frame, 'saved-offsets') || !profileOf(frame).hasDetail || board.groups) return undefined;
  const { partitions } = board.consumers.find((consumer) => consumer.node === node) ?? {};
  const offset = partitions?.find(({ partition }) => partition === name)?.saved ?? position;
  if (offset >= position) return undefined;
  const wordings = [boardLabels(words).savedOffset({ offset })];
  return { kind: 'saved', offset, wordings, isHighlighted: true, question: { kind: 'consumer', node } };
}

function positionMark(frame: Frame, node: string, offset: number, lags: Lags): Mark {
  const labels = stageLabels(frame.words);
  const wordings = labels.position({ node: processName(frame.words, node), offset });
  const isHighlighted = captionHighlights(frame, node);
  const importance = importanceOfProcess(frame, node);
  const mark: Mark = {
    kind: 'position',
    offset,
    wordings,
    isHighlighted,
    importance,
    question: { kind: 'consumer', node },
  };
  const lag = lags.find(({ consumer }) => consumer === node);
  if (lag === undefined) return mark;
  const end = lag.from + lag.records;
  const ofLag = labels.consumerLag({ lag: lag.records });
  if (drawsLags(frame)) return { ...mark, end, isHighlighted: false, wordings: ofLag };
  if (lag.records === 0 || !tellsLag(frame, node)) return mark;
  return {
    ...mark,
    end,
    wordings: [...wordings.map((position) => `${position} · ${ofLag[0]}`), ofLag[0], ...wordings],
  };
}

function replicationLagMarks({ words }: Frame, name: string, lags: Lags): Mark[] {
  return lags.flatMap(({ follower: broker, from: offset, records: lag }): Mark[] => {
    if (broker === null) return [];
    const wordings = stageLabels(words).replicationLag({ lag, broker });
    const question = { kind: 'backlog', partition: name, broker } as const;
    return [
      { kind: 'position', offset, end: offset + lag, wordings: lag > 0 ? wordings : wordings.slice(-1), question },
    ];
  });
}

export function marksOf({ frame }: StagePlan, partition: PartitionView): Mark[] {
  const { marks = [], lags = [] } = describedPartition(frame, partition.name) ?? {};
  // Those of groups and transactions have no words until the script with their labels has loaded.
  const described = marks.flatMap(({ note, ...mark }) =>
    shownNotes(frame, [note]).flatMap(({ wordings, question }) =>
      question && wordings.length > 0 ? { ...mark, wordings, question } : [],
    ),
  );
  const marked = markedConsumers(frame);
  const positions = partition.replicas
    .flatMap((replica) => consumerPositionsOn(frame.board, partition, replica))
    .filter(({ node }) => marked.includes(node))
    .map(({ node, position }) => {
      const mark = positionMark(frame, node, position, lags);
      const first = savedMark(frame, node, partition.name, position);
      // The rest of a narrow line has room only for the name.
      return first ? { ...mark, first, wordings: [...mark.wordings, processName(frame.words, node)] } : mark;
    });
  return [...described, ...positions, ...(drawsLags(frame) ? replicationLagMarks(frame, partition.name, lags) : [])];
}
