/**
 * Loads code and data that the page does not start with. What fails is tried again: when the reader says so, where they
 * asked for it, and otherwise by itself. Chromium asks the server at each `import()`; Firefox before 155 and Safari remember
 * a failure until the page is loaded again.
 */
import { forgetKeys } from './keep-keys.ts'
import { keepNow } from './keep-now.ts'
import { warn, type MessageAction } from './messages.ts'

/** How long to wait before a part is tried again that the reader did not ask for, in milliseconds. Doubled each time. */
const PAUSE = 10_000
const LONGEST_PAUSE = 300_000

/** What browsers say of a script that they could not load, and Vite's code of a style sheet. */
const WORDS = /dynamically imported module|importing a module script|preload CSS/i

type Site = 'away' | 'same' | 'newer'

/** Code or data could not be loaded. */
export class LoadFailure extends Error {
  /** `site` says how the site is since then: no answer, the same release as this page, or a newer one. */
  constructor(readonly site?: Site) {
    super('A part of the page could not be loaded.')
  }
}

const isLoadFailure = (error: unknown): boolean =>
  error instanceof LoadFailure || (error instanceof Error && WORDS.test(error.message))

/** What an error event of a worker means: that its script could not be loaded, or that it broke. */
export const workerError = ({ message }: Partial<ErrorEvent>): Error =>
  message ? new Error(message) : new LoadFailure()

/** Loads once, and once more where the server answers after a failure. Rejects with a LoadFailure. */
export async function tryToLoad<T>(load: () => Promise<T>): Promise<T> {
  let site: Site | undefined
  for (;;) {
    try {
      return await load()
    } catch (error) {
      if (!isLoadFailure(error) || (error instanceof LoadFailure && error.site)) throw error
      if (site) throw new LoadFailure(site)
      site = await siteNow()
      if (site !== 'same') throw new LoadFailure(site)
    }
  }
}

/**
 * Loads what is needed for something that the reader asked for; `what` begins the sentence that says that it failed, such as
 * `The search`. The reader can try again, and the promise then resolves after all. It rejects with the LoadFailure when they
 * close the message. Without `what` it goes on trying by itself, unless a newer release is what it takes.
 */
export async function loadCode<T>(load: () => Promise<T>, what?: string): Promise<T> {
  for (let tries = 1; ; tries++) {
    try {
      return await tryToLoad(load)
    } catch (error) {
      if (!(error instanceof LoadFailure)) throw error
      // The files of an old release do not come back.
      await (what === undefined && error.site !== 'newer' ? pause(tries) : ask(what ?? '', error, tries))
    }
  }
}

const pause = (tries: number): Promise<void> =>
  new Promise((resolve) => {
    addEventListener('online', () => resolve(), { once: true })
    setTimeout(resolve, Math.min(PAUSE * 2 ** (tries - 1), LONGEST_PAUSE))
  })

const asked = new Map<string, Promise<void>>()

/** Resolves when the reader wants to try again; asks once for all that needs the same part. */
function ask(what: string, failure: LoadFailure, tries: number): Promise<void> {
  const answer =
    asked.get(what) ??
    new Promise<void>((resolve, reject) => {
      // The reader needs the keyboard to answer.
      forgetKeys()
      const { text, actions } = adviceOn(what, failure, tries, resolve)
      warn(text, { actions, onClose: () => reject(failure) })
    }).finally(() => asked.delete(what))
  asked.set(what, answer)
  return answer
}

/** What is said of a failure, and what the reader can do about it. */
export function adviceOn(
  what: string,
  { site }: LoadFailure,
  tries: number,
  retry: () => void,
): { readonly text: string; readonly actions: readonly MessageAction[] } {
  const reload = { label: 'Reload', run: () => void reloadPage() }
  if (site === 'newer')
    return { text: 'There is a newer Wirescope. Reload to continue; your edits are kept.', actions: [reload] }
  const again = { label: 'Try again', run: retry }
  return { text: `${what} could not be loaded.`, actions: site === 'same' && tries > 1 ? [again, reload] : [again] }
}

/** Loads the page again, after everything that was edited is written. */
export async function reloadPage(): Promise<void> {
  await keepNow()
  location.reload()
}

const SCRIPTS = /<script type="module"[^>]* src="[^"]*\/([^"]+)"/g

/** Compares the first scripts of this page with those that the site begins with now. */
async function siteNow(): Promise<Site> {
  try {
    const answer = await fetch(location.origin + location.pathname, {
      cache: 'no-cache',
      signal: AbortSignal.timeout(5000),
    })
    const scripts = [...(await answer.text()).matchAll(SCRIPTS)]
    if (scripts.length === 0) return 'away'
    return scripts.every(([, name]) => document.querySelector(`script[src$="${name!}"]`)) ? 'same' : 'newer'
  } catch {
    return 'away'
  }
}
