/** Writes at once what otherwise waits for a pause. */

/** Writes what waits. It starts before it returns; what cannot wait for a promise has to be done by then. */
type Write = () => void | Promise<void>

const writers = new Set<Write>()

/** Calls `write` at each `keepNow` from now on. Returns the way to stop. */
export function onKeepNow(write: Write): () => void {
  writers.add(write)
  return () => writers.delete(write)
}

/**
 * Writes all changes that are not written yet, to the address and to the browser's storage. Resolves, never rejects, when
 * the page can be loaded again without losing any of them, as far as the browser lets us keep them.
 */
export async function keepNow(): Promise<void> {
  await Promise.allSettled([...writers].map(async (write) => write()))
}
