// A WebAssembly module keeps its name from build to build, so after an upgrade the browser's cache or the server may
// have another build's. A module is therefore used only if it has the stamp that its script expects. See
// tools/build/module_stamp.mjs.

/** Downloads and compiles a module. */
export type CompileModule = (cache?: RequestCache) => Promise<WebAssembly.Module>;

/** The stamps for which the server has sent another module. Only a reload can bring the scripts that fit it. */
export const outdatedStamps = new Set<string>();

export function hasStamp(module: WebAssembly.Module, stamp: string): boolean {
  const sections = WebAssembly.Module.customSections(module, 'highwater.stamp');
  return sections.some((section) => new TextDecoder().decode(section) === stamp);
}

/** The module with this stamp. `downloaded` is one that the caller has already. */
export async function stampedModule(
  stamp: string,
  compile: CompileModule,
  downloaded?: WebAssembly.Module,
): Promise<WebAssembly.Module> {
  if (!outdatedStamps.has(stamp)) {
    const first = downloaded ?? (await compile());
    const module = hasStamp(first, stamp) ? first : await compile('reload');
    if (hasStamp(module, stamp)) return module;
    outdatedStamps.add(stamp);
  }
  throw new Error('the WebAssembly module is from another version');
}
