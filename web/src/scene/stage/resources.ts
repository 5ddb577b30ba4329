// The entry point of the script for racks, network splits and gauges. The stage loads it when a board first has one.

import { dividers } from './dividers';
import { gauges } from './gauges';

export const extensions = [dividers, gauges];
