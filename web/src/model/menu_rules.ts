// Which commands a menu offers in the current state of what was clicked: start only for a process that is down, commit
// only within a transaction. The engine checks the rest. A `node` is a process's name in a story, such as b1.

import type { Board, CommandListing, ProcessState } from '../engine/view';

/**
 * What a section of a menu is about. `kind` is for example 'broker' or 'topic', and `name` says which one: b1,
 * orders.placed. A controller's menu has two subjects: a 'broker' for the commands that it shares with brokers, and a
 * 'controller'.
 */
export interface MenuSubject {
  kind: string;
  name: string;
}

/** Whether each command is offered, by name. `isApplicable` decides about commands that are not listed. */
type Availability = Readonly<Record<string, boolean>>;

export function isApplicable(board: Board, listing: CommandListing, { kind, name }: MenuSubject): boolean {
  const { name: command, words: positionalArgs } = listing;
  const isSubject = ({ node }: { node: string }) => node === name;
  const suitsState = (state: ProcessState | undefined) => state === undefined || fitsProcessState(command, state);
  switch (kind) {
    case 'producer':
    case 'consumer': {
      const client = [...board.producers, ...board.consumers].find(isSubject);
      if (client?.state === 'down') return command === 'start' || command === 'print';
      return client === undefined || (clientCommands(board, name)[command] ?? suitsState(client.state ?? 'running'));
    }
    case 'broker': {
      const broker = board.brokers.find(isSubject);
      if (broker !== undefined) return suitsState(broker.state);
      // The subject is a controller. An argument of the kind `server` accepts controllers as well as brokers.
      const takesControllers = positionalArgs.some((arg) => arg.kind === 'server');
      // Without a quorum, the single controller has no disk in the model.
      const lacksDisk = board.quorum === undefined && /-disk$|^power-loss$/.test(command);
      return takesControllers && !lacksDisk && suitsState(board.controllers.find(isSubject)?.state);
    }
    case 'controller':
      return voterCommands(board, name)[command] ?? false;
    case 'group':
      // The other commands change a group's offsets or delete it, which Kafka allows only while it has no members.
      return command === 'groups describe' || board.groups?.find((group) => group.name === name)?.state === 'Empty';
    default:
      return kind !== 'rack' || board.brokers.some(({ rack, state }) => rack === name && suitsState(state));
  }
}

function fitsProcessState(command: string, state: ProcessState): boolean {
  if (command === 'resume') return state === 'paused';
  if (state === 'down') return !['pause', 'crash', 'stop', 'roll', 'power-loss', 'lose-disk'].includes(command);
  return command === 'pause' ? state !== 'paused' : command !== 'start';
}

/** The commands for transactions and group membership. A member is `listed` while its group's coordinator counts it. */
function clientCommands({ producers, groups = [] }: Board, client: string): Availability {
  const transactionState = producers.find(({ node }) => node === client)?.transaction?.state;
  const member = groups.flatMap(({ members }) => members).find(({ node }) => node === client);
  return {
    'transaction begin': transactionState === 'ready',
    'transaction copy': transactionState === 'ready' && groups.length > 0,
    'transaction commit': transactionState === 'in-transaction',
    'transaction abort': transactionState === 'in-transaction' || transactionState === 'abortable-error',
    subscribe: member !== undefined,
    unsubscribe: member?.listed === true,
    'stop-polling': member?.polling === true,
    'resume-polling': member?.polling === false,
  };
}

/** Only a dynamic quorum can change its voters. */
function voterCommands({ quorum }: Board, controller: string): Availability {
  const member = quorum?.dynamic ? quorum.members.find(({ node }) => node === controller) : undefined;
  return {
    'add-controller': member !== undefined,
    'add-voter': member?.isVoter === false,
    'remove-voter': member?.isVoter === true,
  };
}

const RARE_COMMANDS =
  `lose-disk, unregister, config process, config cluster, retention, hold-replica, release-replica, reassign cancel,
  reassign list, delete-topic, describe, get-offsets, console-producer, print, hold, release, step, reset,
  transaction copy, add-controller, bandwidth, capacity, config broker`.split(/,\s+/);

/** Whether a menu keeps the entry under "More actions". A new command is shown until it is listed here. */
export const isRare = (command: string, choice: string): boolean =>
  RARE_COMMANDS.includes(command) || choice === 'unclean';
