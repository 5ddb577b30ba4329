// Places the clients of a stage with groups or transactions: members in their group's card, and buttons at each
// transactional producer. `em` is the font size in px, and `body` the area of the brokers' rows.

import type { Board, Control } from '../../../engine/view';
import { boardWords } from '../../../text/labels/board';
import { transactionWords as text } from '../../../text/labels/transaction';
import { bottom, type Rect } from '../../geometry';
import { type Client, type ClientsContext, type ClientsScene, clientsScene } from '../clients';
import { type GroupScene, groupScenes, groupsOnStage } from './groups';

export interface ExtendedClients extends ClientsScene {
  groups: GroupScene[];
  buttons: { node: string; controls: readonly Control[]; rect: Rect }[];
}

/** In em: the height of a producer's buttons. */
const BUTTONS_HEIGHT = 3.4;
/** In em: what the groups leave for each of up to two consumers outside them. */
const CONSUMER_HEIGHT = 4.8;

/** Like `clientsScene`, but puts group members into their group's card and adds buttons to transactional producers. */
export function extendedClients(context: ClientsContext): ExtendedClients {
  const { frame, layout } = context;
  const { board } = frame;
  const { body, em, shape } = layout;
  const members = groupsOnStage(board).flatMap((group) => group.members.map(({ node }) => node));
  const consumers = board.consumers.filter(({ node }) => !members.includes(node));
  const groups = groupScenes(frame, layout, body.height - Math.min(2, consumers.length) * CONSUMER_HEIGHT * em);
  const groupsBottom = Math.max(0, ...groups.map(({ card }) => bottom(card) + 0.2 * em));
  const withButtons = shape === 'wide' && frame.canAct ? board.producers.filter(({ controls }) => controls) : [];
  const height = BUTTONS_HEIGHT * em;
  const withoutMembers = { ...context, frame: { ...frame, board: { ...board, consumers } } };
  const adjusted = { ...withoutMembers, groupsBottom, buttonsHeight: withButtons.length * height };
  const base = clientsScene(adjusted, (client) => withState(board, client));

  // Buttons go below their producer and push the next ones down, while the column has space. The menu has the same
  // actions.
  const columnEnd = frame.isFreePlay || base.sendForm === null ? bottom(body) : base.sendForm.rect.y;
  const freeHeight = columnEnd - bottom(base.clients.findLast(({ kind }) => kind === 'producer')?.rect ?? body);
  const buttons: ExtendedClients['buttons'] = [];
  const clients = base.clients.map((client) => {
    if (client.kind !== 'producer') return client;
    const rect = { ...client.rect, y: client.rect.y + buttons.length * height };
    const controls = withButtons.find(({ node }) => node === client.node)?.controls;
    if (controls && (buttons.length + 1) * height <= freeHeight)
      buttons.push({ node: client.node, controls, rect: { ...rect, y: bottom(rect), height } });
    return { ...client, rect };
  });
  return { ...base, clients: [...clients, ...groups.flatMap((group) => group.members)], groups, buttons };
}

/** Adds a client's process state, isolation level or transaction state to its lines of text. */
function withState({ producers, consumers }: Board, client: Client): Client {
  const producer = producers.find(({ node }) => node === client.node);
  const consumer = consumers.find(({ node }) => node === client.node);
  const state = (producer ?? consumer)?.state;
  if (state !== undefined) return { ...client, lines: [boardWords.state[state]], variant: 'down' };
  if (consumer?.isolation === 'read_committed')
    return { ...client, lines: [consumer.isolation, ...client.lines.filter((line) => line !== client.kind)] };
  const transaction = producer?.transaction;
  if (!transaction?.state) return client;
  // These replace the line about acks, which is `all` for every transactional producer.
  const lines = [text.state[transaction.state], transaction.exception?.replace(/Exception$/, '') ?? ''];
  return { ...client, lines: lines.filter(Boolean) };
}
