// The element in the JSX of React: `import type {} from 'highwater-playground/react'`.

import type { DetailedHTMLProps, HTMLAttributes } from 'react';
import type { HighwaterAttributes, HighwaterListeners, HighwaterPlayground } from './highwater-playground.js';

declare module 'react' {
  namespace JSX {
    interface IntrinsicElements {
      'highwater-playground': DetailedHTMLProps<HTMLAttributes<HighwaterPlayground>, HighwaterPlayground> &
        HighwaterAttributes &
        HighwaterListeners<'onhighwater-'>;
    }
  }
}
