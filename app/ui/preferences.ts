/** Small preferences in localStorage, where the browser allows it. */

const PREFIX = 'wirescope.'

/** Null if nothing is stored under `key`, or if storage is forbidden. */
export function readPreference(key: string): string | null {
  try {
    return localStorage.getItem(PREFIX + key)
  } catch {
    return null
  }
}

/** Stores a preference. Without storage, the choice lasts until the page is closed. */
export function writePreference(key: string, text: string): void {
  try {
    localStorage.setItem(PREFIX + key, text)
  } catch {
    // The storage is blocked or full. The page works without the preference.
  }
}
