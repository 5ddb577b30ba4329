// What the caption is about, as the engine names it. The stage highlights these, or draws them only then.

import type { SignName } from '../../engine/view';
import type { Frame } from '../frame';

export const hasSign = ({ caption }: Frame, sign: SignName): boolean => caption?.subjects.signs.includes(sign) ?? false;

/** For what would change the layout if it came and went. */
export const runHasSign = ({ timeline }: Frame, sign: SignName): boolean =>
  timeline.captions.some(({ subjects }) => subjects.signs.includes(sign));

export const isLit = ({ caption, focus }: Frame, node: string): boolean =>
  focus.includes(node) || (caption?.subjects.processes.includes(node) ?? false);
