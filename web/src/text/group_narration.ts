// What a group or a transaction does after a person's act on one of its clients.

import type { Board, GroupView, MemberView, ProducerView, TransactionView } from '../engine/view';
import { boardText } from './board';
import { listed, plural } from './quantity';
import { type Caption, say } from './record_fate';

/** Null if the act is about no client, or has a caption of its own. */
export function clientCaption(board: Board, line: string): Caption | null {
  const [command = '', ...words] = line.split(/\s+/);
  const isNamed = ({ node }: { node: string }) =>
    command === 'produce' ? words.includes(`from=${node}`) : words.includes(node) || words.includes(`by=${node}`);
  const producer = board.producers.find(isNamed);
  const isOfProcess = /^(crash|start|pause|resume)$/.test(command);
  if (producer?.transaction !== undefined && (isOfProcess || /^(transaction|producer?)$/.test(command)))
    return transactionCaption(board, producer, producer.transaction);
  for (const group of board.groups ?? []) {
    const member = group.members.find(isNamed);
    if (member !== undefined && (isOfProcess || /subscribe|polling/.test(command)))
      return memberCaption(board, group, member, /^(subscribe|start|resume)/.test(command));
  }
  return null;
}

function memberCaption(
  { consumers }: Board,
  group: GroupView,
  { node, listed: isListed, owns, polling }: MemberView,
  wantsToJoin: boolean,
): Caption {
  const { name, coordinator, state, protocol, storedIn } = group;
  const stopped = consumers.find((one) => one.node === node)?.state;
  const silence = stopped !== undefined ? `is ${boardText.state[stopped]}` : polling ? null : 'does not poll';
  if (coordinator === null)
    return say(
      `Group ${name} has no coordinator yet.`,
      `That is the leader of ${storedIn ?? 'a partition of __consumer_offsets, which has to be created first'}.`,
    );
  if (silence !== null && isListed)
    return say(
      `${node} ${silence}, but still counts as a member.`,
      `Nobody gets its partitions until ${stopped === undefined ? 'max.poll.interval.ms has passed' : 'its session ends'}.`,
    );
  if (state !== null && state !== 'Stable' && state !== 'Empty')
    return say(
      `Group ${name} rebalances.`,
      protocol === 'classic'
        ? 'Every member gives up its partitions and joins again.'
        : 'A partition changes hands once its old owner has let go. The others are read meanwhile.',
    );
  if (!isListed)
    return say(
      `${node} ${wantsToJoin ? 'asks to join' : 'is no longer in'} group ${name}.`,
      `Broker ${coordinator} coordinates the group. Whoever gets a partition goes on from its saved offset.`,
    );
  if (owns.length === 0)
    return say(
      `${node} is a member, with nothing to read.`,
      'A partition has one owner in a group. A spare member takes over when another leaves.',
    );
  return say(
    `${node} reads ${owns.length > 3 ? plural(owns.length, 'partition') : listed(owns)} for group ${name}.`,
    'Its position moves as it reads. The saved offset follows when it commits, and only that survives a crash.',
  );
}

function transactionCaption(
  { partitions }: Board,
  { node, state: stopped }: ProducerView,
  { state, exception, coordinated }: TransactionView,
): Caption {
  const held = partitions.find(({ replicas }) => replicas.some(({ holder }) => holder?.node === node))?.name;
  const waits = `read_committed consumers of ${held} wait at its first record`;
  if (stopped !== undefined)
    return say(
      `${node} is ${boardText.state[stopped]}.`,
      held === undefined
        ? 'No transaction of it holds back a reader.'
        : `Its transaction stays open until it times out or ${node} returns: ${waits}.`,
    );
  if (exception !== null)
    return say(
      `${node} got ${exception}.`,
      state === 'fatal-error'
        ? 'Only a new producer can go on.'
        : state === 'abortable-error'
          ? 'It has to abort the transaction.'
          : 'That call failed; the producer goes on.',
    );
  if (state === 'initializing')
    return say(
      `${node} asks its coordinator for a producer id.`,
      'That aborts what an earlier producer with its transactional.id left open.',
    );
  if (state === 'in-transaction')
    return say(
      `${node} has a transaction open.`,
      held === undefined
        ? 'Send records, then commit or abort them together.'
        : `Its records are copied like any others, but ${waits}.`,
    );
  if (state === 'abortable-error' || state === 'fatal-error')
    return say(`The transaction of ${node} has failed.`, 'It cannot be committed.');
  if (state !== 'ready' || coordinated?.state.startsWith('Prepare'))
    return say(
      `${node} ends its transaction.`,
      'The coordinator stores the decision first. Then it has a marker written into each partition.',
    );
  if (coordinated?.state === 'CompleteCommit')
    return say('The transaction is committed.', 'Its marker took an offset of its own, and holds back no reader.');
  if (coordinated?.state === 'CompleteAbort')
    return say('The transaction is aborted.', 'Its records stay in the log. read_committed consumers skip them.');
  return say(`${node} is ready.`, 'It can begin a transaction.');
}
