import { serve } from './planner_service';

addEventListener('message', async ({ data }) => postMessage(await serve(data)));
