// The element in the JSX of Solid 2: `import type {} from 'highwater-playground/solid2'`.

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
