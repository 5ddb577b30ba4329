// Type declarations for the element `<highwater-playground>` in the templates of Vue.
// To use them: `import type {} from 'highwater-playground/vue'`.
// Vue checks the listener `@highwater-ready` as the prop `onHighwaterReady`.

import type { HTMLAttributes, PublicProps } from 'vue';
import type { HighwaterAttributes, HighwaterPlayground, HighwaterPlaygroundEventMap } from './highwater-playground.js';

type Listeners = {
  [Name in 'ready' | 'position' | 'trouble' | 'answer' | 'solved' as `onHighwater${Capitalize<Name>}`]?: (
    event: HighwaterPlaygroundEventMap[`highwater-${Name}`],
  ) => void;
};

declare module 'vue' {
  interface GlobalComponents {
    'highwater-playground': new () => HighwaterPlayground & {
      $props: HTMLAttributes & PublicProps & HighwaterAttributes & Listeners;
    };
  }
}
