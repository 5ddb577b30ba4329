import { type PlannerRequest, serve } from './planner_service';

addEventListener('message', async ({ data }: MessageEvent<PlannerRequest>) => postMessage(await serve(data)));
