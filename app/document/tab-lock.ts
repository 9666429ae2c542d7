/** Locks that decide which tab may write which document. */

/** Acquires a lock that this tab holds until it is closed or reloaded. Never rejects: resolves to false if another tab holds it. */
export function acquireLock(name: string): Promise<boolean> {
  // Pages on plain HTTP have no Web Locks.
  const { locks } = navigator as { readonly locks?: LockManager }
  if (!locks) return Promise.resolve(acquireStoredLock(name))
  return new Promise((resolve) => {
    const hold = (lock: Lock | null): Promise<void> | undefined => {
      resolve(lock !== null)
      return lock ? new Promise(() => undefined) : undefined
    }
    locks.request(name, { ifAvailable: true }, hold).catch(() => resolve(false))
  })
}

/** A tab that crashes leaves its lock behind. The next tab then saves a copy of that document, and nothing is lost. */
function acquireStoredLock(name: string): boolean {
  const key = `wirescope.lock.1 ${name}`
  try {
    if (localStorage.getItem(key) !== null) return false
    localStorage.setItem(key, '')
  } catch {
    // Storage can be forbidden or full.
    return false
  }
  addEventListener('pagehide', ({ persisted: mayReturn }) => {
    if (!mayReturn) localStorage.removeItem(key)
  })
  return true
}
