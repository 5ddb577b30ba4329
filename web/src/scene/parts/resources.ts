// The entry point of the script for racks, network splits, gauges and disks. The stage loads it when a board first has
// one.

import { disks } from './disks';
import { dividers } from './dividers';
import { gauges } from './gauges';

export const extensions = [dividers, gauges, disks];
