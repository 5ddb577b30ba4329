// Formats the engine's messages in English, with the Fluent files bundled in. `messages.ts` loads this script on
// demand.

import { createFormatter } from './formatter';

const files = import.meta.glob('../../../messages/en/*.ftl', { query: '?raw', import: 'default', eager: true });

export const format = createFormatter(Object.values(files));
