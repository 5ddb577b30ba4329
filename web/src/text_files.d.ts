// Types for Vite's special imports: files as text, and a worker that is bundled inline.

declare module '*.css?inline' {
  const text: string;
  export default text;
}

declare module '*?raw' {
  const text: string;
  export default text;
}

declare module '*?worker&inline' {
  const InlineWorker: new () => Worker;
  export default InlineWorker;
}

interface ImportMeta {
  /** All files that match, as text. */
  glob(files: string, how: { query: '?raw'; import: 'default'; eager: true }): Record<string, string>;
}
