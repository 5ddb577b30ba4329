// The element in the JSX of Solid 1: `import type {} from 'highwater-playground/solid'`.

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
