// All of the page's code that needs the glue of the planner. It is built apart from the playground
// (web/workers.config.mjs).

export { default as stamp } from '../../engine/planner.stamp?raw';
export { serve } from './planner_service';
export { default as WorkerScript } from './planner_service?worker&inline';
