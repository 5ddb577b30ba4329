// All of the page's code that needs the glue of the search for a lost record. It is built apart from the playground
// (web/workers.config.mjs).

export { default as stamp } from '../../engine/loss.stamp?raw';
export { serve } from './loss_service';
export { default as WorkerScript } from './loss_service?worker&inline';
