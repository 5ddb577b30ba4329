// The element in the JSX of Preact: `import type {} from 'highwater-playground/preact'`.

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
