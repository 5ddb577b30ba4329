// Fetches the files that describe shipped stories without the engine: `NAME.reel` is one story's reel, and
// `all.stories` is the list. This is part of the entry script, which a page loads before the main script, so it is kept
// small.

/**
 * The entry script passes this object to the main script. If both imported it, the bundler would make it a third file.
 */
export const reelFiles = {
  /** The name of the story that is played when none is asked for. */
  first: 'the_life_of_a_batch',
  fetch: fetchReelFile,
};

export type ReelFiles = typeof reelFiles;

/** Fetches and unzips a file beside the script. Returns null if it is missing or cannot be unzipped; never rejects. */
async function fetchReelFile(file: string): Promise<string | null> {
  if (!/^\w+\.\w+$/.test(file)) return null;
  try {
    // The URL goes through a variable, because an embedder's bundler would try to resolve
    // `new URL(…, import.meta.url)`.
    const scriptUrl = import.meta.url;
    if (scriptUrl.startsWith('file:')) return null;
    // The files are gzipped at build time, so that their size does not depend on the server.
    const response = await fetch(new URL(`./stories/${file}`, scriptUrl));
    if (!response.ok || response.body === null) return null;
    return await new Response(response.body.pipeThrough(new DecompressionStream('gzip'))).text();
  } catch {
    return null;
  }
}
