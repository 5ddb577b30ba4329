// The entry for development servers. Up to version 7, Vite copies a package's script into its cache, but leaves the
// WebAssembly behind. It does that only if the entry's name ends in .js or .ts.
export * from './highwater-library.js';
