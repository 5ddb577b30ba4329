// The pages that can take the place of the stage, one on each line. See `model/store/page.ts`.

export { coursePage } from '../../features/course/route';
export { checkPage } from '../../features/find_loss/route';
export { clusterPage } from '../../features/your_cluster/route';
