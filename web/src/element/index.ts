// The entry point: registers the custom element.

import { HighwaterPlayground } from './highwater_playground';

export { HighwaterPlayground };

if (globalThis.customElements !== undefined && !customElements.get('highwater-playground')) {
  customElements.define('highwater-playground', HighwaterPlayground);
}
