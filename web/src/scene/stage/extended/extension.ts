// The entry point of the script for a quorum, groups and transactions. The stage loads it when a board first needs it.

import { groupsAndTransactions } from './groups';
import { quorumExtension } from './quorum';

export const extensions = [groupsAndTransactions, quorumExtension];
