// @ts-check
// The files that the recorder of the reels reads and writes.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../run/command.mjs';

export const catalogFiles = readdirSync(join(root, 'messages/en'))
  .filter((file) => file.endsWith('.ftl'))
  .map((file) => `messages/en/${file}`);

export const REELS_FOLDER = 'web/engine/reels';

/** Holds the sentences of a reel, as pairs of English text and message. @param {string} reel Its file's name. */
export const messagesFile = (reel) => join(root, REELS_FOLDER, `.${reel}.messages`);
