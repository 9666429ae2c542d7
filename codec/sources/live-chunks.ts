/** Tells the readers when live input, such as a pipe, has paused. */

/** How long lines from a pipe wait for more input before they are parsed. */
export const IDLE_MS = 500
/** By then, nothing is held back for more input. */
const MAX_MARKS_PER_PAUSE = 2

/** Adds an empty chunk when data has waited long enough. Waits add up, because a steady trickle never pauses for long. */
export async function* markIdle(chunks: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  let waited = 0
  try {
    for (let result = await chunks.next(); result.done !== true;) {
      yield result.value
      const next = chunks.next()
      for (let marks = 0; marks < MAX_MARKS_PER_PAUSE; marks++) {
        const since = performance.now()
        let timer: ReturnType<typeof setTimeout>
        const timeout = new Promise<'idle'>(
          (resolve) => (timer = setTimeout(() => resolve('idle'), Math.max(0, IDLE_MS - waited))),
        )
        const isIdle = (await Promise.race([next, timeout]).finally(() => clearTimeout(timer))) === 'idle'
        waited = isIdle ? 0 : waited + performance.now() - since
        if (!isIdle) break
        yield new Uint8Array(0)
      }
      result = await next
    }
  } finally {
    // Not awaited: a read can be pending.
    void chunks.return?.(undefined)
  }
}
