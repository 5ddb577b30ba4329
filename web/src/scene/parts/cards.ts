// Draws the cards of clients, groups and the controller, and their arrows to the brokers.

import { stageLabels } from '../../text/labels/stage';
import { LINE_HEIGHT } from '../../tokens/looks';
import { type Frame, isSelected } from '../frame';
import { bottom, clamp, middle, type Rect, right } from '../geometry';
import { faultyLinks, linkState } from '../message';
import { CORNER_RADIUS, routeVia } from '../route';
import { button, FOCUSABLE, layer, MIN_TARGET, type Path, type Shape } from '../shape';
import { fitsIn, shorten } from '../typesetting';
import type { StageWithArrows } from './arrow_paths';
import { arrowPaths } from './arrow_paths';
import {
  CARD_SIZE,
  divideCard,
  flowOptionsOf,
  innerRect,
  type PlacedCard,
  slimLayout,
  tallyPlaces,
  titleHeightOf,
} from './card_places';
import { isrShape } from './heading_controls';
import { BUTTON_GAP, buttonHeight } from './layout';
import { memberShape } from './members';
import { flow, inFull, moreNote, type Note } from './notes';
import type { Card, PlacedStage, StageLayout, StagePlan } from './plan';
import { anchorOf } from './sprites';
import { isShown } from './subjects';
import { otherCountNotes, outcomeNotes, tallyShape } from './tally';

/** In em: after the title, below the send button's form, and above the ISR. */
const GAP = { title: 0.5, belowForm: 0.5, isr: 0.45 };
const ISR_HEIGHT = 1.75;
/** The button of a popover reaches this far into the padding. */
const MORE_OVERHANG = 0.3;

function buttonShapes({ buttons = [] }: Card, area: Rect, { em, small }: StageLayout): Shape[] {
  const step = (area.width + BUTTON_GAP * em) / buttons.length;
  return buttons.map(({ label, description, line }, index) => {
    const rect = { ...area, x: area.x + index * step, width: step - BUTTON_GAP * em };
    const interaction = { intent: { kind: 'act', line } } as const;
    return button('verb', rect, label, small, { attributes: { 'aria-label': description }, interaction });
  });
}

/** As many notes from the beginning as fit into a line, up to the first that is about a record. */
function leadingNotes(notes: readonly Note[], line: Rect, layout: StageLayout) {
  const end = notes.findIndex(({ chips }) => chips);
  for (let count = end < 0 ? notes.length : end; count > 0; count -= 1) {
    if (notes[count]?.isAttached) continue;
    const leading = notes.slice(0, count).map((note) => ({ ...note, startsLine: false }));
    const { shapes, omitted } = flow(leading, line, layout, { isCentred: true });
    if (omitted.every(({ wordings }) => wordings.length === 0)) return { shapes, count, omitted: [] };
  }
  return { shapes: [], count: 0, omitted: [] };
}

/** The title, the button of the card's popover, and the part of their line that is still free. */
function titleShapes(card: PlacedCard, frame: Frame, layout: StageLayout) {
  const { em, small, measure, format } = layout;
  const { entity, popover, members, omittedMembers } = card;
  const inner = innerRect(card.rect, layout);
  const moreSize = Math.max(28, CARD_SIZE.more * em);
  const width = inner.width - (popover ? moreSize : 0);
  const sizes = format === 'wide' ? [CARD_SIZE.title * em, em] : [];
  const fontSize = sizes.find((size) => measure(card.title, size, true) < width) ?? small;
  const text = shorten(card.title, fitsIn(width, layout, true, fontSize));
  const rect = { ...inner, width: measure(text, fontSize, true) + 1, height: titleHeightOf(layout) };
  // A screen reader gets every note in full, also those for which the card has no space.
  const ofMembers = [...members, ...omittedMembers].flatMap(({ notes, read }) => [...notes, ...read]);
  const label = [...new Set([text, card.title]), ...[...card.notes, ...ofMembers].map(inFull)].join('; ');
  const selection = entity && {
    attributes: { ...FOCUSABLE, title: card.title, 'aria-label': label, 'data-selected': isSelected(frame, entity) },
    interaction: { entity },
  };
  const shapes: Shape[] = [
    { part: 'title', rect, look: card.isDown ? 'faded' : 'strong', text, fontSize, ...selection },
  ];
  if (popover) {
    const height = clamp(rect.height, MIN_TARGET, moreSize);
    const at = { x: right(inner) - moreSize + MORE_OVERHANG * em, y: middle(rect).y - height / 2 };
    const attributes = { 'aria-label': popover.label, title: popover.label, 'aria-haspopup': 'dialog' };
    const rest = { look: 'strong', attributes, interaction: { popover } } as const;
    shapes.push(button('others', { ...at, width: moreSize, height }, '…', em, rest));
  }
  return { shapes, free: { ...rect, x: right(rect) + GAP.title * em, width: width - rect.width - GAP.title * em } };
}

/** Free play's slow network lengthens the waits and the window of risk. That is said once there are times to read. */
function scaleShapes({ words, board, isFreePlay }: Frame, free: Rect, layout: StageLayout): Shape[] {
  const notes = isFreePlay && board.ackTimes ? [{ part: 'scale', wordings: stageLabels(words).scale }] : [];
  const { shapes, height } = flow(notes, free, layout);
  for (const { rect } of shapes) rect.y += free.height - height;
  return shapes;
}

/** Sets a card's title, notes and buttons in `rest`. `area` is that of the notes below the title. */
function contentOf(card: PlacedCard, rest: Rect, frame: Frame, layout: StageLayout) {
  const { words } = frame;
  const { em, small, format } = layout;
  const { isrOf, membersTop } = card;
  const isWide = format === 'wide';
  const inner = innerRect(rest, layout);
  const title = titleShapes({ ...card, rect: rest }, frame, layout);
  // Below the brokers height is scarce, so the first notes follow the title.
  const isOneLine = inner.height < title.free.height + LINE_HEIGHT * small - 1;
  const lead = isOneLine
    ? { ...flow(card.notes, title.free, layout, { isCentred: true, countsIn: words }), count: card.notes.length }
    : leadingNotes(isWide ? [] : card.notes, title.free, layout);

  // The notes get what the form, the buttons, the members and the ISR leave.
  let top = bottom(title.free);
  let end = bottom(inner);
  if (card.sendsTo !== undefined && isWide) top = bottom(divideCard(card, layout).formAt) + GAP.belowForm * em;
  if (card.buttons?.length) end -= buttonHeight(em);
  const buttons = buttonShapes(card, { ...inner, y: end, height: buttonHeight(em) }, layout);
  if (card.buttons?.length && isWide) end -= BUTTON_GAP * em;
  if (isrOf && isWide) end -= CARD_SIZE.isr * em;
  const area = { ...inner, y: top, height: (membersTop ?? end) - top };
  const body = flow(card.notes.slice(lead.count), area, layout, { ...flowOptionsOf(layout), countsIn: words });
  const omitted = [...lead.omitted, ...body.omitted];
  const isComplete = area.height >= 0 && omitted.every(({ isHeading }) => isHeading);
  return { shapes: [...title.shapes, ...lead.shapes, ...body.shapes], buttons, area, height: body.height, isComplete };
}

/** A tally that isn't pinned is drawn only where it takes no note's place. */
function contentWithTally(card: PlacedCard, frame: Frame, layout: StageLayout) {
  const { words } = frame;
  const { tally, notes, rect } = card;
  if (tally === undefined) return contentOf(card, rect, frame, layout);
  const beside = (place: { rest: Rect; tallyAt: Rect; lines?: number }, added: Note[]) => {
    const content = contentOf({ ...card, notes: [...notes, ...added] }, place.rest, frame, layout);
    content.shapes.push(tallyShape(words, tally, place.tallyAt, place.lines ?? 1, layout));
    return content;
  };
  if (tally.isPinned) return beside(divideCard(card, layout), []);
  for (const place of tallyPlaces(words, card, layout)) {
    const content = beside(place, otherCountNotes(words, tally));
    if (content.isComplete) return content;
  }
  return contentOf({ ...card, notes: [...notes, ...outcomeNotes(words, tally)] }, rect, frame, layout);
}

function cardShape(card: PlacedCard, { frame }: StagePlan, stageLayout: StageLayout): Shape {
  const { words } = frame;
  const layout = card.isSlim ? slimLayout(stageLayout) : stageLayout;
  const { em, small, format } = layout;
  const { kind, nodes, rect, isrOf, members, omittedMembers } = card;
  const isWide = format === 'wide';
  const content = contentWithTally(card, frame, layout);
  const { area, buttons } = content;
  const notesEnd = area.y + content.height;

  const usualLook = card.isHighlighted ? 'litCard' : 'card';
  const children: Shape[] = [
    { part: 'card', rect, look: card.isDown ? 'downCard' : usualLook, corners: 'card' },
    ...content.shapes,
    ...members.map((member) => memberShape(words, member, layout)),
  ];
  if (card.tally?.isPinned) {
    const height = bottom(area) - notesEnd - (isWide ? GAP.belowForm * em : 0);
    children.push(...scaleShapes(frame, { ...area, y: notesEnd, height }, layout));
  }
  if (omittedMembers.length > 0) {
    const y = Math.max(bottom(area), ...members.map((member) => bottom(member.rect)));
    const line = { ...area, y, height: LINE_HEIGHT * small };
    children.push(...flow([moreNote(words, omittedMembers.length)], line, layout).shapes);
  }
  const isrLine = { ...area, y: notesEnd + GAP.isr * em, height: ISR_HEIGHT * em };
  if (isrOf && isWide) children.push(isrShape(isrOf, isrLine, frame, layout));
  // A group's members have cards of their own.
  const clients = kind === 'producer' || kind === 'consumer' ? nodes.join(' ') : null;
  const attributes = { role: 'group', 'aria-label': card.title, 'data-kind': kind, 'data-client': clients };
  return { part: 'client', key: nodes[0] ?? card.title, rect, children: [...children, ...buttons], attributes };
}

/** Below a column that is too short for all its cards: how many are left out. A press lists them. */
function omittedCardShapes({ plan, layout, omittedCards }: PlacedStage): Shape[] {
  return omittedCards.map(({ cards, rect }) => {
    const wordings = stageLabels(plan.frame.words).more({ count: cards.length });
    const text = wordings.find(fitsIn(rect.width, layout)) ?? '';
    const actions = cards.map(({ title, entity }) => ({
      label: title,
      intent: entity ? ({ kind: 'select', entity } as const) : undefined,
    }));
    const label = `${text}: ${cards.map(({ title }) => title).join(', ')}`;
    const attributes = { 'aria-label': label, 'aria-haspopup': 'dialog', 'data-omitted': cards.length };
    const interaction = { popover: { label, actions } };
    return button('omitted', rect, text, layout.small, { look: 'accent', attributes, interaction });
  });
}

/** All cards, and the counts of those that are left out. A quorum's extension draws its own. */
export function cardLayer(stage: PlacedStage): Shape {
  const { plan, layout, cards } = stage;
  const shapes = cards.flatMap((card) => (card.isVoter ? [] : cardShape(card, plan, layout)));
  return layer(layout, [...shapes, ...omittedCardShapes(stage)]);
}

/** Arrows from producers and to consumers. Below the rows, only the first and the last card have space for one. */
export function clientPaths(stage: StageWithArrows): Path[] {
  const { plan, layout, cards } = stage;
  const { em, body, rows, format, width } = layout;
  return cards.flatMap((card) => {
    const { rect, kind, nodes, broker } = card;
    const index = plan.brokers.findIndex(({ id }) => id === broker);
    const row = rows[index];
    const anchor = anchorOf(stage, nodes[0] ?? '');
    if (!row || !anchor || card.isDown) return [];
    const isLeft = format === 'wide' ? rect.x < body.x : kind === 'producer';
    const atRow = { x: isLeft ? row.x - 2 : right(row) + 2, y: middle(row).y };
    let atCard = { x: isLeft ? right(rect) + 3 : rect.x - 3, y: anchor.y };
    let x = (atRow.x + atCard.x) / 2;
    if (format !== 'wide') {
      const isOuter = isLeft ? rect.x === 0 : right(rect) > width - 1;
      if (body.x === 0 || !isOuter || layout.cardAreas[0]?.rect.y !== rect.y) return [];
      x = isLeft ? 2 : width - 6;
      atCard = { x, y: rect.y - 2 };
    }
    const [from, to] = kind === 'producer' ? [atCard, atRow] : [atRow, atCard];
    const line = routeVia(from, x, to, CORNER_RADIUS * em);
    const { state, node = '' } = plan.brokers[index] ?? {};
    const link = linkState({ links: faultyLinks(plan.frame) }, nodes[0] ?? '', node);
    const fault = state === 'down' || (link === 'slow' && !isShown(plan.frame, 'knows-delays')) ? null : link;
    // The margin beside the rows has no room for the fault's symbol.
    return arrowPaths(line, state === 'down' || fault ? 'faultyWire' : 'wire', em, format === 'wide' ? fault : null);
  });
}
