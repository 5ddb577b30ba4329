// What it takes to start the worker that makes figures. This script loads when the first one is made.

export { default as stamp } from '../../engine/engine.stamp?raw';
export { serve } from './figure_service';
export { default as WorkerScript } from './figure_service?worker&inline';
