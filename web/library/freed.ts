// wasm-bindgen reports a call after `free()` as "null pointer passed to rust", before any of our Rust runs.

type Method = (this: { __wbg_ptr: number }, ...args: unknown[]) => unknown;

/** Makes each method of a wasm-bindgen class throw an error that names the cause instead. */
export function explainUseAfterFree({ prototype }: { prototype: object }): void {
  const methods = prototype as Record<PropertyKey, Method>;
  for (const name of Reflect.ownKeys(prototype)) {
    const method = methods[name];
    if (name === 'constructor' || method === undefined) continue;
    methods[name] = function (...args) {
      if (this.__wbg_ptr !== 0) return method.apply(this, args);
      // `Symbol.dispose`, which `using` calls, may follow `free()`.
      if (typeof name === 'symbol') return undefined;
      throw new Error(`cannot call ${name}(): this cluster has been released with free()`);
    };
  }
}
