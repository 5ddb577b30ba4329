// Whether a picture has what its caption names.

import { middle } from '../../src/scene/geometry';
import { allShapes, type Shape } from '../../src/scene/shape';
import { type Subject, showsName } from '../fixtures/caption_subjects.mjs';
import type { Picture } from './picture';

function shows({ part, text = '', attributes }: Shape, { attribute, pattern, record, topic }: Subject): boolean {
  if (part === 'batch' && topic !== undefined && showsName(text, topic)) return true;
  return pattern.test(`${attributes?.[attribute]}`) && (record === undefined || showsName(text, record));
}

/** The subjects that are not on the stage. */
export function missingSubjects({ shapes, scene }: Picture, subjects: readonly Subject[]): string[] {
  const inSight = allShapes(shapes).filter(({ rect }) => middle(rect).y < scene.layout.height);
  const missing = subjects.filter((subject) => !inSight.some((shape) => shows(shape, subject)));
  return [...new Set(missing.map(({ name }) => `${name} is not drawn`))];
}
