// By language code, a function that loads what the first picture needs in that language. Empty until
// tools/translations/build.mjs fills it.

import type { Language } from '../text/language';

export const languageFiles: Record<string, () => Promise<{ default: Language }>> = {};
