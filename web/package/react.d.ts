// Type declarations for the element `<highwater-playground>` in the JSX of React.
// To use them: `import type {} from 'highwater-playground/react'`.
// A listener's name is `on` and the event's exact name, in lower case: `onhighwater-ready`.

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
