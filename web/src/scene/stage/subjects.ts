// Looks up what the caption is about, as the engine names it. The stage highlights these subjects, and draws some only when they
// are named.

import type { SignName } from '../../engine/view';
import type { Frame } from '../frame';

/** Whether the current caption is about a kind of element, such as epochs or racks (docs/stories.md calls these signs). */
export const hasSign = ({ caption }: Frame, sign: SignName): boolean => caption?.subjects.signs.includes(sign) ?? false;

/** Whether any caption of the run has this sign. Used for elements that would change the layout if they came and went. */
export const runHasSign = ({ timeline }: Frame, sign: SignName): boolean =>
  timeline.captions.some(({ subjects }) => subjects.signs.includes(sign));

export const isHighlighted = ({ caption, focus }: Frame, node: string): boolean =>
  focus.includes(node) || (caption?.subjects.processes.includes(node) ?? false);
