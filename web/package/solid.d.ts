// Type declarations for the element `<highwater-playground>` in the JSX of Solid 1.
// To use them: `import type {} from 'highwater-playground/solid'`.
// A listener's name is `on:` and the event's exact name: `on:highwater-ready`.

import 'solid-js';
import type { HighwaterAttributes, HighwaterListeners, HighwaterPlayground } from './highwater-playground.js';

declare module 'solid-js' {
  namespace JSX {
    interface IntrinsicElements {
      'highwater-playground': HTMLAttributes<HighwaterPlayground> &
        HighwaterAttributes &
        HighwaterListeners<'on:highwater-'>;
    }
  }
}
