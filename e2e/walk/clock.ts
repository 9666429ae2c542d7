/**
 * Runs in the page, before its scripts. It makes a walk independent of the machine's speed: the page's time passes only
 * when the walk says so, and the walk can see what the page is still waiting for.
 */

export interface Clock {
  /** Whether a worker, the database or a timer without delay has yet to respond. */
  isWaiting(): boolean
  /** Lets time pass, without running a timer. */
  advance(duration: number): void
  /** Runs the next timer that is due, or whose delay is short. Returns false if there is none. */
  runNextTimer(): boolean
}

declare global {
  var clock: Clock
}

export function installClock(): void {
  /** Covers each delay before the site reads, saves or writes its URL. */
  const MAX_SHORT_DELAY_MS = 600
  const realTimeout = setTimeout.bind(window)
  const timers = new Map<number, { readonly delay: number; readonly due: number; readonly run: () => void }>()
  const pending = new Set<unknown>()
  /** Recent documents are ordered by time, so a load must not set it back. A blank page has no storage. */
  const storage = location.protocol === 'about:' ? undefined : sessionStorage
  let now = Number(storage?.getItem('walk-time') ?? Date.UTC(2027, 0))
  addEventListener('pagehide', () => storage?.setItem('walk-time', String(now)))
  let lastId = 0

  const fire = (id: number): void => {
    const timer = timers.get(id)
    timers.delete(id)
    pending.delete(id)
    timer?.run()
  }
  Date.now = () => now
  Object.assign(window, {
    setTimeout(callback: (...args: unknown[]) => void, delay = 0, ...args: unknown[]): number {
      const id = ++lastId
      // The site makes ids of the time, so it must stay an integer.
      timers.set(id, { delay, due: now + Math.ceil(delay), run: () => callback(...args) })
      if (delay <= 0) {
        pending.add(id)
        realTimeout(() => fire(id))
      }
      return id
    },
    clearTimeout: (id: number) => timers.delete(id),
  })

  // Comlink repeats the id of a call in its response.
  const calls = new Map<string, Worker>()
  window.Worker = class extends Worker {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args)
      this.addEventListener('message', ({ data }: MessageEvent<{ id: string }>) => calls.delete(data.id))
    }
    override postMessage(
      message: { id: string; type: string },
      options?: Transferable[] | StructuredSerializeOptions,
    ): void {
      if (message.type === 'APPLY') calls.set(message.id, this)
      super.postMessage(message, options as Transferable[])
    }
    override terminate(): void {
      for (const [id, worker] of calls) if (worker === this) calls.delete(id)
      super.terminate()
    }
  }

  const track = <Owner>(owner: Owner, method: keyof Owner, endings: readonly string[]): void => {
    const start = owner[method] as (...args: unknown[]) => EventTarget
    owner[method] = function (this: Owner, ...args: unknown[]) {
      const work = start.apply(this, args)
      pending.add(work)
      for (const ending of endings) work.addEventListener(ending, () => pending.delete(work))
      return work
    } as Owner[keyof Owner]
  }
  track(IDBFactory.prototype, 'open', ['success', 'error'])
  track(IDBDatabase.prototype, 'transaction', ['complete', 'abort'])

  window.clock = {
    isWaiting: () => pending.size > 0 || calls.size > 0,
    advance: (duration) => {
      now += duration
    },
    runNextTimer() {
      const ready = [...timers].filter(([, { delay, due }]) => delay <= MAX_SHORT_DELAY_MS || due <= now)
      const [next] = ready.sort(([, a], [, b]) => a.due - b.due)
      if (!next) return false
      now = Math.max(now, next[1].due)
      fire(next[0])
      return true
    },
  }
}
