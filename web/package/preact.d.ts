// Type declarations for the element `<highwater-playground>` in the JSX of Preact.
// To use them: `import type {} from 'highwater-playground/preact'`.
// A listener's name is `on` and the event's exact name, in lower case: `onhighwater-ready`.

import type { HTMLAttributes } from 'preact';
import type { HighwaterAttributes, HighwaterListeners, HighwaterPlayground } from './highwater-playground.js';

declare module 'preact' {
  namespace JSX {
    interface IntrinsicElements {
      'highwater-playground': HTMLAttributes<HighwaterPlayground> &
        HighwaterAttributes &
        HighwaterListeners<'onhighwater-'>;
    }
  }
}
