// What the tests put into the page's global scope.

declare var axe: typeof import('axe-core');
declare var nextFrame: (ms: number) => void;
declare var heard: string[];
declare var report: () => Promise<object>;
