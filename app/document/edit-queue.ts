/** The queue that keeps a document's asynchronous edits in order. */

interface EditQueue {
  /**
   * Runs `work` after everything queued before it; at once if the queue is empty. Of consecutive entries with the same
   * `key`, only the last runs. Resolves when the work was done, replaced or dropped.
   */
  add(work: () => unknown, key?: string): Promise<void>
  /** Drops the queued work, because the bytes that it was meant for are gone. */
  clear(): void
}

interface QueuedWork {
  work: () => unknown
  readonly key: string | undefined
  readonly done: (() => void)[]
}

/**
 * Runs the changes of one document in order, so that each applies to the result of the previous one. Work has to handle
 * its own errors. If it rejects anyway, the rest of the queue still runs.
 */
export function createEditQueue(): EditQueue {
  let waiting: QueuedWork[] = []
  let running = false

  async function run(): Promise<void> {
    running = true
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      try {
        await next.work()
      } catch (error) {
        queueMicrotask(() => {
          throw error
        })
      }
      for (const done of next.done) done()
    }
    running = false
  }

  return {
    add(work, key) {
      return new Promise((resolve) => {
        const last = waiting.at(-1)
        if (key !== undefined && last?.key === key) {
          last.work = work
          last.done.push(resolve)
        } else waiting.push({ work, key, done: [resolve] })
        if (!running) void run()
      })
    },
    clear() {
      const dropped = waiting
      waiting = []
      for (const { done } of dropped) for (const resolve of done) resolve()
    },
  }
}
