// One script that defines the element, with the engine's WebAssembly and the page beside it.

import { fileURLToPath } from 'node:url';
import { defineConfig, Visitor } from 'vite';
import { buildId } from '../tools/build/build_id.mjs';
import { devServer } from '../tools/build/dev_server.mjs';
import { licenseNotices } from '../tools/build/licenses.mjs';
import { WORKERS } from '../tools/build/module_files.mjs';
import { packedModule } from '../tools/build/packed_module.mjs';
import { reels } from '../tools/build/reels/reels.mjs';
import { scriptImports } from '../tools/build/script_imports.mjs';
import { copiedFiles, recordedFiles } from '../tools/build/site_files.mjs';
import { compactFluent, translations } from '../tools/translations/build.mjs';

const top = fileURLToPath(new URL('..', import.meta.url));

export default defineConfig({
  root: top,
  base: './',
  publicDir: false,
  appType: 'mpa',
  build: {
    outDir: 'dist',
    emptyOutDir: true,
    target: 'es2022',
    lib: { entry: 'web/src/element/index.ts', formats: ['es'], fileName: () => 'highwater-playground.js' },
    // Vite does not strip whitespace from libraries, but pages load ours directly.
    rolldownOptions: {
      // Recording the reels takes most of the time, as expected.
      checks: { bundlerTimings: false },
      // Removes the AMD branch of xz-decompress, whose `stream/web` an embedder's bundler would try to resolve.
      transform: { define: { 'define.amd': 'false' } },
      output: {
        // A feature and its labels have the same name. Labels that several scripts share get a script of their own.
        chunkFileNames: ({ name, isDynamicEntry, moduleIds }) => {
          const areLabels = !isDynamicEntry && moduleIds.some((id) => id.endsWith(`/text/labels/${name}.ts`));
          return `highwater-playground.[name]${areLabels ? '_labels' : ''}.js`;
        },
        minify: true,
        // The first picture calls nearly every function of its script. With this hint a browser compiles them in the
        // background during the download.
        postBanner: ({ name }) => (name === 'mounted' ? '//# allFunctionsCalledOnLoad' : ''),
        // Without our `@vite-ignore`, an embedder's Vite finds the engine's file and publishes it.
        comments: { annotation: false },
        codeSplitting: {
          groups: [
            { name: firstPicture },
            { name: messages },
            { name: engine },
            { name: formValues },
            { name: sessionParts },
          ],
        },
      },
    },
  },
  worker: { plugins: () => [noAddressInGlue()] },
  plugins: [
    filesBesideTheScript(),
    workersBuiltApart(),
    reelsAndPackedEngine(),
    licenseNotices(),
    devServer(),
    noAddressInGlue(),
    compactFluent(),
    unindentedTemplates(),
    translations(),
    scriptImports(),
    buildId(),
  ],
});

function filesBesideTheScript() {
  return {
    name: 'files-beside-the-script',
    apply: 'build',
    generateBundle() {
      for (const [fileName, source] of copiedFiles()) this.emitFile({ type: 'asset', fileName, source });
    },
  };
}

/** The page works without these files, so `npm start` first builds it with `--mode=bare`. */
function reelsAndPackedEngine() {
  return {
    name: 'reels-and-packed-engine',
    apply: (_, { command, mode }) => command === 'build' && mode !== 'bare',
    buildStart() {
      // The reels are recorded while Vite bundles. `generateBundle` reports a failure.
      reels().catch(() => {});
    },
    generateBundle: {
      // Other plugins wait here for the reels, so packing first uses that time.
      order: 'pre',
      async handler() {
        const packed = await packedModule('engine');
        const files = recordedFiles(new Map(await reels())).set('highwater-playground.wasm.xz', packed);
        for (const [fileName, source] of files) this.emitFile({ type: 'asset', fileName, source });
      },
    },
  };
}

/** web/workers.config.mjs builds them. */
function workersBuiltApart() {
  return {
    name: 'workers-built-apart',
    apply: 'build',
    enforce: 'pre',
    resolveId(source) {
      const name = WORKERS.find((name) => source === `./${name}_worker`);
      return name && { id: `./highwater-playground.${name}_worker.js`, external: true };
    },
  };
}

/** Removes the indentation of Lit's templates, which the minifier leaves alone and the browser would collapse. */
function unindentedTemplates() {
  return {
    name: 'unindented-templates',
    apply: 'build',
    transform(code, id) {
      if (!/\/web\/(src|features)\/.*\.ts$/.test(id)) return undefined;
      const texts = [];
      const visitor = new Visitor({ TaggedTemplateExpression: ({ quasi }) => texts.push(...quasi.quasis) });
      visitor.visit(this.parse(code));
      // From the end, so that the earlier positions stay valid.
      for (const { start, end } of texts.sort((a, b) => b.start - a.start))
        code = code.slice(0, start) + code.slice(start, end).replace(/\n +/g, '\n') + code.slice(end);
      return { code, map: null };
    },
  };
}

/** Removes the glue's default module URL, which Vite would inline. `start.ts` always passes its own. */
export function noAddressInGlue() {
  return {
    name: 'no-address-in-glue',
    transform(code, id) {
      if (!/\/web\/engine\/\w+\.js$/.test(id)) return undefined;
      const without = code.replace(/new URL\('\w+_bg\.wasm', import\.meta\.url\)/, 'undefined');
      if (without === code) throw new Error('wasm-bindgen no longer writes its default address as expected');
      return { code: without, map: null };
    },
  };
}

/** Keeps the first picture's code in one chunk; code shared with lazy panels would otherwise be split off. */
function firstPicture(id, bundle) {
  const seen = new Set();
  const isNeeded = (id) => {
    if (id.endsWith('/web/src/element/mounted.ts')) return true;
    if (seen.has(id)) return false;
    seen.add(id);
    return bundle.getModuleInfo(id).importers.some(isNeeded);
  };
  return isNeeded(id) ? 'mounted' : null;
}

/** The message catalog, which loads with the engine, is one chunk. */
function messages(id) {
  return /\/web\/src\/text\/catalog\.ts$/.test(id) ? 'messages' : null;
}

/** The engine's glue, the code that starts it and the formatter of its messages are one chunk. */
function engine(id) {
  return /\/web\/src\/(engine\/start|text\/formatter)\.ts$/.test(id) ? 'engine' : null;
}

/** The panels share this with the next chunk, but have to load without that one. */
function formValues(id) {
  return id.endsWith('/web/src/model/subjects/form_values.ts') ? 'form_values' : null;
}

/** What the store needs only with the engine is one chunk, although features share some of it. */
function sessionParts(id) {
  return id.endsWith('/web/src/model/store/session_parts.ts') ? 'session_parts' : null;
}
