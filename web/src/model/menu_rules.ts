// Which commands a menu offers in an entity's current state: start only for a process that is down, commit only within a transaction. The
// engine checks the rest.

import type { Board, CommandListing, ProcessState } from '../engine/view';

/** Whether each command is offered, by name. The caller decides about commands that are not listed. */
type Availability = Readonly<Record<string, boolean>>;

export function isApplicable(
  board: Board,
  { name: command }: CommandListing,
  { kind: of, name }: { kind: string; name: string },
): boolean {
  const isSubject = ({ node }: { node: string }) => node === name;
  const client =
    of === 'producer' || of === 'consumer' ? [...board.producers, ...board.consumers].find(isSubject) : undefined;
  if (client?.state === 'down') return command === 'start' || command === 'print';
  if (client !== undefined)
    return { ...processCommands(client.state ?? 'running'), ...clientCommands(board, name) }[command] ?? true;
  // The commands that a controller shares with brokers are in the menu's previous section.
  if (of === 'controller') return voterCommands(board, name)[command] ?? false;
  if (of === 'group')
    return (
      command === 'groups describe' ||
      (board.groups ?? []).some((group) => group.name === name && group.state === 'Empty')
    );
  if (of === 'rack')
    return board.brokers.some(({ rack, state }) => rack === name && (processCommands(state)[command] ?? true));
  const server = of === 'broker' ? [...board.brokers, ...board.controllers].find(isSubject) : undefined;
  const isLoneController = board.quorum === undefined && board.controllers.some(isSubject);
  if (isLoneController && /-disk$|^power-loss$/.test(command)) return false;
  return server === undefined || (processCommands(server.state)[command] ?? true);
}

function processCommands(state: ProcessState): Availability {
  const isUp = state !== 'down';
  return {
    start: !isUp,
    resume: state === 'paused',
    pause: isUp && state !== 'paused',
    crash: isUp,
    stop: isUp,
    roll: isUp,
    'power-loss': isUp,
    'lose-disk': isUp,
  };
}

function clientCommands({ producers, groups = [] }: Board, client: string): Availability {
  const state = producers.find(({ node }) => node === client)?.transaction?.state;
  const member = groups.flatMap(({ members }) => members).find(({ node }) => node === client);
  return {
    'transaction begin': state === 'ready',
    'transaction copy': state === 'ready' && groups.length > 0,
    'transaction commit': state === 'in-transaction',
    'transaction abort': state === 'in-transaction' || state === 'abortable-error',
    subscribe: member !== undefined,
    unsubscribe: member?.listed === true,
    'stop-polling': member?.polling === true,
    'resume-polling': member?.polling === false,
  };
}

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
  reassign list, delete-topic, describe, get-offsets, console-producer, print, hold, release, step, reset, transaction copy,
  add-controller`.split(/,\s+/);

/** Whether a menu keeps the entry under "More actions". A new command is shown until it is listed here. */
export const isRare = (command: string, choice: string): boolean =>
  RARE_COMMANDS.includes(command) || choice === 'unclean';
