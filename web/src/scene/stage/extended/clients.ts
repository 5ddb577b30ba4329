// Places the clients of a stage with groups or transactions: members in their group's card, and buttons at each
// transactional producer.

import type { Board, TransactionView } from '../../../engine/view';
import { boardText } from '../../../text/board';
import { transactionText as text } from '../../../text/group_stage';
import type { Frame } from '../../frame';
import { bottom, type Rect } from '../../geometry';
import { anchorOf, CLIENT, type Client, type ClientScene, type ClientsScene, clientsScene } from '../clients';
import type { StageLayout } from '../layout';
import { type GroupScene, groupScenes, groupsOnStage } from './groups';

type Verb = keyof typeof text.verbs;

export interface ExtendedClients extends ClientsScene {
  groups: GroupScene[];
  buttons: { node: string; verbs: readonly Verb[]; rect: Rect }[];
}

const buttonsByState: Partial<Record<NonNullable<TransactionView['state']>, readonly Verb[]>> = {
  ready: ['begin'],
  'in-transaction': ['commit', 'abort'],
  'abortable-error': ['abort'],
};
/** The height of a producer's buttons in em. */
const BUTTONS_HEIGHT = 3.4;

/** Like `clientsScene`, but puts group members into their group's card and adds buttons to transactional producers. */
export function extendedClients(
  frame: Frame,
  layout: StageLayout,
  cards: ReadonlyMap<string, Rect>,
  partitions: readonly string[],
): ExtendedClients {
  const { board } = frame;
  const { body, em, shape } = layout;
  const members = groupsOnStage(board).flatMap((group) => group.members.map(({ node }) => node));
  const consumers = board.consumers.filter(({ node }) => !members.includes(node));
  const groups = groupScenes(frame, layout, body.height - Math.min(2, consumers.length) * (CLIENT - 1) * em);
  const consumersTop = Math.max(0, ...groups.map(({ card }) => bottom(card) + 0.2 * em));
  const base = clientsScene(
    { ...frame, board: { ...board, consumers } },
    shape === 'wide' ? layout : { ...layout, body: { ...body, height: Math.max(body.height, consumersTop - body.y) } },
    cards,
    partitions,
    {
      consumersTop,
      reword: (client) => withState(board, client),
      buttons:
        shape === 'wide' && frame.canAct
          ? BUTTONS_HEIGHT * em * board.producers.filter(({ transaction }) => transaction).length
          : 0,
    },
  );
  const { placed, buttons } =
    shape === 'wide' && frame.canAct
      ? withButtons(frame, layout, base.clients, base.send)
      : { placed: base.clients, buttons: [] };
  const clients = [...placed, ...groups.flatMap((group) => group.members)];
  const anchor = (node: string) => {
    const client = clients.find((one) => one.node === node);
    return client === undefined ? base.anchor(node) : anchorOf(client, layout);
  };
  return { ...base, clients, anchor, groups, buttons };
}

/** Adds a client's process state, isolation level or transaction state to its lines of text. */
function withState({ producers, consumers }: Board, client: Client): Client {
  const producer = producers.find(({ node }) => node === client.node);
  const consumer = consumers.find(({ node }) => node === client.node);
  const state = (producer ?? consumer)?.state;
  if (state !== undefined) return { ...client, lines: [boardText.state[state]], variant: 'down' };
  if (consumer?.isolation === 'read_committed')
    return { ...client, lines: [consumer.isolation, ...client.lines.filter((line) => line !== client.kind)] };
  const transaction = producer?.transaction;
  if (transaction?.state == null) return client;
  // The first line is replaced: it would say acks=all, as for every transactional producer.
  const lines = [
    text.state[transaction.state],
    transaction.exception?.replace(/Exception$/, '') ?? '',
    ...client.lines.slice(1),
  ];
  return { ...client, lines: lines.filter(Boolean).slice(0, 3) };
}

/** Adds buttons below each transactional producer while the column has space. The producer's menu has the same actions. */
function withButtons(
  { board, live }: Frame,
  { body, em }: StageLayout,
  clients: ClientScene[],
  send: ClientsScene['send'],
) {
  const last = clients.findLast(({ kind }) => kind === 'producer');
  const freeHeight = (live || send === null ? bottom(body) : send.rect.y) - bottom(last?.rect ?? body);
  const buttons: ExtendedClients['buttons'] = [];
  const placed = clients.map((client) => {
    if (client.kind !== 'producer') return client;
    const rect = { ...client.rect, y: client.rect.y + buttons.length * BUTTONS_HEIGHT * em };
    const transaction = board.producers.find(({ node }) => node === client.node)?.transaction;
    if (transaction !== undefined && (buttons.length + 1) * BUTTONS_HEIGHT * em <= freeHeight) {
      const verbs = transaction.state === null ? [] : (buttonsByState[transaction.state] ?? []);
      buttons.push({ node: client.node, verbs, rect: { ...rect, y: bottom(rect), height: BUTTONS_HEIGHT * em } });
    }
    return { ...client, rect };
  });
  return { placed, buttons };
}
