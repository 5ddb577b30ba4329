// The library is a few KB, so the first picture's scripts must import this file lazily.

import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/** A file's text, in UTF-8 unless a byte order mark says UTF-16. An invalid byte becomes U+FFFD. */
export const decodeText = (bytes: Uint8Array): string => legacyHookDecode(bytes);
