// The types of `highwater-playground/engine`. library.md describes it.

// In the package, this line is replaced by the generated types.
import type { Cluster } from '../engine/library.js';

export interface ClusterOptions {
  /**
   * The URL or the bytes of highwater-library.wasm, or its path in Node. By default the file is beside the script. Once
   * the module has loaded, this is ignored.
   */
  wasm?: string | { href: string } | ArrayBuffer | ArrayBufferView | undefined;
}

/** What a mistake throws. Any `Error` can be assigned to this type. */
export interface ClusterError extends Error {
  /** The kind of mistake in a story or in the lines of `act`, such as `unknown-broker`. Other errors have none. */
  code?: string;
  /** Where that mistake is, counted from 1. */
  line?: number;
  column?: number;
}

/**
 * Loads the WebAssembly module, if that has not been done yet, and plays a story to its end. The default story has
 * three brokers, and the topic `orders` with one partition, a replica on each broker and `min.insync.replicas=2`.
 */
export function createCluster(story?: string, options?: ClusterOptions): Promise<Cluster>;
