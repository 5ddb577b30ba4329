import { serve } from './loss_service';

addEventListener('message', async ({ data }) => postMessage(await serve(data)));
