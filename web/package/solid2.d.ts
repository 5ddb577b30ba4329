// Type declarations for the element `<highwater-playground>` in the JSX of Solid 2.
// To use them: `import type {} from 'highwater-playground/solid2'`.
// A listener's name has a capital after `on` and keeps the hyphen: `onHighwater-ready`.

import '@solidjs/web';
import type { HighwaterAttributes, HighwaterListeners, HighwaterPlayground } from './highwater-playground.js';

declare module '@solidjs/web' {
  namespace JSX {
    interface IntrinsicElements {
      'highwater-playground': HTMLAttributes<HighwaterPlayground> &
        HighwaterAttributes &
        HighwaterListeners<'onHighwater-'>;
    }
  }
}
