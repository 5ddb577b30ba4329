// The element in the templates of Vue: `import type {} from 'highwater-playground/vue'`.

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
