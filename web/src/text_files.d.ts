// Files that Vite hands over as text.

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
