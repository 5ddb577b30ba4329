// @ts-check
// Records the reels of the engine in web/engine, unless they are up to date.

import { join } from 'node:path';
import { root } from '../command.mjs';
import { reels } from './reels.mjs';

await reels(join(root, 'web/engine'));
