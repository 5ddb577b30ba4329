// The parts of the stage that are bundled separately, and loaded when a frame first needs them.

import { needsExtension } from '../../model/subjects/picture';
import type { Frame } from '../../scene/frame';
import { needsResources } from '../../scene/parts/subjects';

export const STAGE_SCRIPTS = [
  {
    name: 'extension',
    isNeeded: (frame: Frame) => needsExtension(frame.board),
    load: () => import('../../scene/stage/extended/extension'),
  },
  { name: 'resources', isNeeded: needsResources, load: () => import('../../scene/parts/resources') },
  {
    name: 'overview',
    isNeeded: ({ picture }: Frame) => picture === 'cluster',
    load: () => import('../../scene/overview/scene'),
  },
  {
    name: 'tape',
    isNeeded: ({ picture }: Frame) => picture === 'tape',
    load: () => import('../../scene/tape/tape_scene'),
  },
  { name: 'internals', isNeeded: ({ internals }: Frame) => internals, load: () => import('./internals') },
] as const;

/** Requests what steady sending and free play's larger clusters need. A failure is reported when a frame needs it. */
export function preloadBusyStage(): void {
  for (const { name, load } of STAGE_SCRIPTS)
    if (name === 'tape' || name === 'resources' || name === 'extension') load().catch(() => {});
}
