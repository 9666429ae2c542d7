/** Flushes debounced writes. */

/** Writes what is pending. Work that cannot wait for a promise has to be done before it returns. */
type Write = () => void | Promise<void>

const writers = new Set<Write>()

/** Calls `write` at each `flushWrites`. Returns a function that unsubscribes. */
export function onFlushWrites(write: Write): () => void {
  writers.add(write)
  return () => writers.delete(write)
}

/**
 * Writes all pending changes to the URL and to browser storage. Never rejects. Once it resolves, a reload loses nothing
 * that the browser lets us store.
 */
export async function flushWrites(): Promise<void> {
  await Promise.allSettled([...writers].map(async (write) => write()))
}
