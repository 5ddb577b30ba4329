// Version 1 of the link format, which must stay readable: a small JSON object. Every key is validated before anything runs.
// A wrong type, an oversized value or an unknown key is refused, and the error names the key.

import type { Entity } from '../model/entity';
import type { LinkContent, LinkedPlace, LinkedStory } from '../model/link_content';
import { eventSpeeds, type Pace, steadyRates } from '../model/pacing';
import { UNPACKED } from './packed';

/** The size limit for a story, and for the user's acts in it. It equals `TEXT_BYTES` of the story language. */
export const MAX_STORY_BYTES = 1024 * 1024;
/** Enough for a topic name of 249 characters with a prefix and a suffix. */
const MAX_NAME_LENGTH = 400;
/** The limit for a time in a link, before or after the story's `begin`: one hour, in µs. */
export const TIME = 3_600_000_000;
const MAX_STEPS = 1_000_000;

export type Read = { linked: LinkContent } | { wrong: string };

/** A validation error. Its message is the offending key. */
class InvalidField extends Error {}

export function write({ engine, outcome, story, byHand, at, ...view }: LinkContent): string {
  const { selected, openPartition, pace, idleMessages, diskLayer, whatIf } = view;
  return JSON.stringify({
    engine,
    outcome,
    ...('name' in story ? { story: story.name, hash: story.hash } : { text: story.text }),
    ...(byHand === '' ? {} : { done: byHand }),
    at: at.back === 0 ? [at.time] : [at.time, at.back],
    ...(at.caption === null ? {} : { caption: at.caption }),
    ...(selected === null ? {} : { selected }),
    ...(openPartition === null ? {} : { open: openPartition }),
    ...(pace === null ? {} : { pace: pace.kind === 'event' ? ['event', pace.speed] : ['steady', pace.rate] }),
    ...(idleMessages ? { idle: true } : {}),
    ...(diskLayer ? { disk: true } : {}),
    ...(whatIf === undefined ? {} : { whatIf: [whatIf.change, whatIf.time] }),
  });
}

export function read(json: string): Read {
  if (json.length > UNPACKED) return { wrong: 'length' };
  try {
    return { linked: parseContent(JSON.parse(json)) };
  } catch (error) {
    return { wrong: error instanceof InvalidField ? error.message : 'JSON' };
  }
}

const knownKeys = 'engine outcome story hash text done at caption selected open pace idle disk whatIf'.split(' ');

function parseContent(parsed: unknown): LinkContent {
  if (typeof parsed !== 'object' || parsed === null || Array.isArray(parsed)) throw new InvalidField('JSON');
  const fields = new Map<string, unknown>(Object.entries(parsed));
  const unknown = [...fields.keys()].find((key) => !knownKeys.includes(key));
  if (unknown !== undefined) throw new InvalidField(unknown.slice(0, MAX_NAME_LENGTH));
  return {
    engine: parseText(fields, 'engine', 40, /^[\w.+-]+$/),
    outcome: parseText(fields, 'outcome', 16, /^[0-9a-f]{16}$/),
    story: parseStory(fields),
    byHand: fields.has('done') ? parseText(fields, 'done', MAX_STORY_BYTES) : '',
    at: parseTimeAndStepsBack(fields),
    selected: fields.has('selected') ? parseEntity(fields.get('selected')) : null,
    openPartition: fields.has('open') ? parseText(fields, 'open', MAX_NAME_LENGTH) : null,
    pace: fields.has('pace') ? parsePace(fields.get('pace')) : null,
    idleMessages: parseFlag(fields, 'idle'),
    diskLayer: parseFlag(fields, 'disk'),
    ...(fields.has('whatIf') && { whatIf: parseWhatIf(fields.get('whatIf')) }),
  };
}

function parseStory(fields: Map<string, unknown>): LinkedStory {
  if (fields.has('text') === fields.has('story')) throw new InvalidField('story');
  if (fields.has('text')) return { text: parseText(fields, 'text', MAX_STORY_BYTES) };
  return {
    name: parseText(fields, 'story', MAX_NAME_LENGTH, /^\w+$/),
    hash: parseText(fields, 'hash', 16, /^[0-9a-f]{16}$/),
  };
}

function parseTimeAndStepsBack(fields: Map<string, unknown>): LinkedPlace {
  const at = fields.get('at');
  if (!Array.isArray(at) || at.length < 1 || at.length > 2) throw new InvalidField('at');
  const [time, back = 0] = at;
  if (!isIntegerIn(time, -TIME, TIME) || !isIntegerIn(back, 0, MAX_STEPS)) throw new InvalidField('at');
  return { time, back, caption: fields.has('caption') ? parseText(fields, 'caption', MAX_NAME_LENGTH) : null };
}

/** The fields of each kind of entity, and whether they are numbers, texts or may be missing (as null). */
const entityFields: { [Kind in Entity['kind']]: Record<string, 'number' | 'text' | 'text?'> } = {
  broker: { id: 'number' },
  controller: { node: 'text' },
  replica: { partition: 'text', broker: 'number' },
  record: { partition: 'text', broker: 'number', offset: 'number' },
  message: { key: 'text' },
  parked: { key: 'text' },
  producer: { node: 'text' },
  consumer: { node: 'text' },
  group: { name: 'text' },
  partition: { name: 'text' },
  connection: { from: 'text', to: 'text?' },
};

function parseEntity(value: unknown): Entity {
  if (typeof value !== 'object' || value === null) throw new InvalidField('selected');
  const { kind, ...rest } = value as Record<string, unknown>;
  const shape =
    typeof kind === 'string' && Object.hasOwn(entityFields, kind) ? entityFields[kind as Entity['kind']] : undefined;
  const names = Object.keys(rest);
  if (shape === undefined || names.length !== Object.keys(shape).length) throw new InvalidField('selected');
  for (const [name, type] of Object.entries(shape)) {
    const field = rest[name];
    const isText = typeof field === 'string' && field.length <= MAX_NAME_LENGTH;
    const fits = type === 'number' ? isIntegerIn(field, 0, Number.MAX_SAFE_INTEGER) : isText;
    if (!fits && !(type === 'text?' && field === null)) throw new InvalidField('selected');
  }
  return { kind, ...rest } as Entity;
}

/** A pace that this page does not offer is left out. */
function parsePace(value: unknown): Pace | null {
  const [kind, number] = Array.isArray(value) && value.length === 2 ? value : [];
  if ((kind !== 'event' && kind !== 'steady') || typeof number !== 'number') throw new InvalidField('pace');
  if (kind === 'event') return eventSpeeds.includes(number) ? { kind, speed: number } : null;
  return steadyRates.includes(number) ? { kind, rate: number } : null;
}

/** Checks only the shape. The engine parses the change later, and reports an unknown one. */
function parseWhatIf(value: unknown): NonNullable<LinkContent['whatIf']> {
  const [change, time] = Array.isArray(value) && value.length === 2 ? value : [];
  if (typeof change !== 'string' || change.length > MAX_NAME_LENGTH || !isIntegerIn(time, 0, TIME))
    throw new InvalidField('whatIf');
  return { change, time };
}

function parseFlag(fields: Map<string, unknown>, name: string): boolean {
  if (fields.has(name) && fields.get(name) !== true) throw new InvalidField(name);
  return fields.has(name);
}

function parseText(fields: Map<string, unknown>, name: string, max: number, shape = /(?:)/): string {
  const value = fields.get(name);
  if (typeof value !== 'string' || value.length > max || !shape.test(value)) throw new InvalidField(name);
  return value;
}

function isIntegerIn(value: unknown, min: number, max: number): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= min && value <= max;
}
