// Looks up what the caption is about, as the engine names it. The stage highlights these subjects, and draws some only when they
// are named.

import type { RackView, SignName } from '../../engine/view';
import type { Frame } from '../frame';

/** Whether the current caption is about a kind of element, such as epochs or racks (docs/stories.md calls these signs). */
export const hasSign = ({ caption }: Frame, sign: SignName): boolean => caption?.subjects.signs.includes(sign) ?? false;

/** Whether any caption of the run has this sign. Used for elements that would change the layout if they came and went. */
export const runHasSign = ({ timeline }: Frame, sign: SignName): boolean =>
  timeline.captions.some(({ subjects }) => subjects.signs.includes(sign));

export const isHighlighted = ({ caption, focus }: Frame, node: string): boolean =>
  focus.includes(node) || (caption?.subjects.processes.includes(node) ?? false);

/** The racks to draw. If each is a single broker, a story hides them except where its caption or one of its acts is about racks. */
export function racksOnStage(frame: Frame): RackView[] {
  const [{ racks = [] }, { captions, acts }] = [frame.board, frame.timeline];
  const isSubject = () =>
    captions.length === 0 ||
    hasSign(frame, 'racks') ||
    acts.some(({ line }) => /^(?!cluster|add-broker).* rack[=:]/.test(line));
  return racks.some(({ brokers }) => brokers.length > 1 || isSubject()) ? racks : [];
}

/** Whether the frame has racks, a network split, or a limit on bandwidth or disk space. */
export function needsResources(frame: Frame): boolean {
  const { splits, brokers } = frame.board;
  return (
    racksOnStage(frame).length > 0 ||
    splits !== undefined ||
    brokers.some((one) => one.bandwidth ?? one.disk ?? one.throttle)
  );
}
