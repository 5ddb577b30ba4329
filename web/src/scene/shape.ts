// A picture of the stage is a tree of shapes: boxes, texts and paths at known places. The page draws them as DOM nodes
// and an export as SVG, and neither decides anything about them. Lengths are px from the stage's top left corner.

import type { SettingSwitch, Stepper } from '../../types/view';
import type { Intent } from '../model/store/intent';
import type { Entity } from '../model/subjects/entity';
import type { MenuTarget } from '../model/subjects/target';
import { type BoxLook, boxLooks, type cornerRadii, type Look, type PathLook } from '../tokens/looks';
import { inflate, type Rect } from './geometry';
import type { Typography } from './typesetting';

/** What a node does on click, Enter or hover. The first of the actions that is present wins over `entity`. */
export interface Interaction {
  /** The broker, record or other thing that the node stands for, and that a click selects. */
  entity?: Entity;
  intent?: Intent;
  menu?: MenuTarget;
  popover?: Popover;
  tooltip?: string;
}

/** The controls that are one press away. */
export interface Popover {
  /** Also tells it from the stage's other popovers. */
  label: string;
  steppers?: readonly Stepper[];
  uncleanElection?: SettingSwitch | undefined;
  /** Present if it offers the rates of steady sending: the records a second, or null while that is off. */
  rate?: number | null;
  /** An action with neither `intent` nor `menu` is disabled. */
  actions: { label: string; hint?: string; intent?: Intent | undefined; menu?: MenuTarget }[];
}

/** `d` is SVG path data, relative to the top left corner of its shape. */
export interface Path {
  d: string;
  look: PathLook;
  /** The leader epoch whose colour is `data`. */
  epoch?: number | null;
  interaction?: Interaction;
}

export interface Shape {
  /** What it is. On the page it has the class `st-PART`. */
  part: string;
  rect: Rect;
  /** Tells it from siblings of the same part, so that it keeps its node. By default their order does. */
  key?: string | number;
  /** A shape with children has no look of its own. */
  look?: BoxLook;
  corners?: keyof typeof cornerRadii;
  /** The leader epoch whose colour is `data`. */
  epoch?: number | null;
  /** In degrees, around its middle. */
  rotation?: number;
  /** Lines are separated by `\n`, and centred vertically. */
  text?: string;
  fontSize?: number;
  align?: 'start' | 'middle' | 'end';
  paths?: Path[];
  children?: Shape[];
  /** The rest is for the page only. An export leaves out buttons. */
  isButton?: boolean;
  attributes?: Record<string, string | number | boolean | null | undefined>;
  interaction?: Interaction;
}

/** In px: the smallest target for a finger. */
export const MIN_TARGET = 24;

/** The attributes of a shape that the arrow keys reach and Enter activates. */
export const FOCUSABLE = { role: 'button', tabindex: -1 };

/** Every shape of a tree, parents first. */
export function allShapes(shapes: readonly Shape[]): Shape[] {
  const all: Shape[] = [];
  const add = (shape: Shape) => {
    all.push(shape);
    shape.children?.forEach(add);
  };
  shapes.forEach(add);
  return all;
}

/** A group of shapes, such as all cards, that covers the whole stage. */
export function layer({ width, height }: Pick<Rect, 'width' | 'height'>, children: Shape[], attributes = {}): Shape {
  return { part: 'layer', rect: { x: 0, y: 0, width, height }, children, attributes };
}

/** The arrows of a stage. */
export function lineLayer({ width, height }: Pick<Rect, 'width' | 'height'>, paths: Path[]): Shape {
  return { part: 'lines', rect: { x: 0, y: 0, width, height }, paths };
}

/** The highlight behind something that the caption mentions. It is larger by `dx` and `dy` px on each side. */
export function glow(rect: Rect, dx: number, dy = 0): Shape {
  return { part: 'glow', rect: inflate(rect, dx, dy), look: 'glow', corners: 'chip' };
}

export const isBold = (look: BoxLook): boolean => (boxLooks[look] as Look).bold ?? false;

/** One line of text that begins at `at`, and is as wide as it needs. */
export function textShape(
  part: string,
  at: Omit<Rect, 'width'>,
  look: BoxLook,
  text: string,
  type: Typography,
  fontSize = type.small,
): Shape {
  return { part, rect: { ...at, width: type.measure(text, fontSize, isBold(look)) + 1 }, look, text, fontSize };
}

/** A box with a text in the middle, such as a record or a count. */
export function chip(part: string, rect: Rect, look: BoxLook, text: string, fontSize: number): Shape {
  return { part, rect, look, text, fontSize, corners: 'chip', align: 'middle' };
}

/** A button with a label in the middle. `rest` has at least what it does. */
export function button(part: string, rect: Rect, text: string, fontSize: number, rest: Partial<Shape>): Shape {
  const shape: Shape = { ...chip(part, rect, 'button', text, fontSize), corners: 'cell', isButton: true, ...rest };
  return rest.interaction?.popover
    ? { ...shape, attributes: { ...rest.attributes, 'aria-haspopup': 'dialog' } }
    : shape;
}

export const movedBy = (shapes: readonly Shape[], dx: number, dy = 0): Shape[] =>
  shapes.map((shape) => ({ ...shape, rect: { ...shape.rect, x: shape.rect.x + dx, y: shape.rect.y + dy } }));
