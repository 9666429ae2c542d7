/** Parts of the page whose code is loaded on first render, and what replaces them if that fails. */
import { use, useEffect, useState, useTransition, type ComponentType, type ReactNode } from 'react'
import { Button } from './button.tsx'
import { adviceOn, loadCode, LoadFailure, tryToLoad } from './load-code.ts'
import { Phrase } from './phrase.tsx'
import './lazy-part.css'

/** A component that suspends until its code has loaded. */
export type LazyPart<P> = ComponentType<P> & {
  /** Loads the code ahead of the first use; resolves in any case. A failure shows when the part is drawn. */
  readonly preload: () => Promise<void>
}

/**
 * Where a failure to load is shown: a function wraps the notice in place of the part, and `message`, for dialogs and
 * menus, puts it in the message area. `PendingOverlay` is mounted while those load, and cancels them when that message
 * is closed.
 */
type FailureDisplay = 'message' | ((notice: ReactNode) => ReactNode)

/** A failure display for whole pages. */
export const asPage = (notice: ReactNode): ReactNode => (
  <main id="main" className="page-empty" tabIndex={-1}>
    {notice}
  </main>
)

/**
 * A part that is loaded by `load`. When that fails, the page says so and offers to try again; `what` begins the sentence,
 * such as `The schema`.
 */
export function lazyPart<P extends object>(
  load: () => Promise<ComponentType<P>>,
  what: string,
  display: FailureDisplay = (notice) => notice,
): LazyPart<P> {
  let Part: ComponentType<P> | undefined
  let running: Promise<unknown> | undefined

  /** Starts loading, once for all instances that render at the same time. Resolves to undefined, or to the error. */
  const begin = (): Promise<unknown> =>
    (running ??= start().then(
      (loaded) => void (Part = loaded),
      (error: unknown) => error,
    ))
  const start = (): Promise<ComponentType<P>> =>
    display === 'message' ? loadCode(load, what).catch(giveUp) : tryToLoad(load)
  const forget = (): void => (running = undefined)
  /** The user has closed the failure message, so the part stays suspended. The next use loads it again. */
  const giveUp = (error: unknown): Promise<never> => {
    if (!(error instanceof LoadFailure)) throw error
    forget()
    return new Promise(() => undefined)
  }

  function Lazy(props: P) {
    // `Part` can be set between two runs of one render, and React needs the same hooks in both, so `running` decides.
    const [{ attempt, tries }, setAttempt] = useState(() => ({
      attempt: Part && !running ? undefined : begin(),
      tries: 1,
    }))
    const [isTrying, startTrying] = useTransition()
    const failure = attempt && use(attempt)
    useEffect(() => {
      // The next instance of this part tries again.
      if (failure !== undefined) forget()
    }, [failure])
    if (Part) return <Part {...props} />
    if (!(failure instanceof LoadFailure)) throw failure
    const retry = (): void => startTrying(() => setAttempt({ attempt: begin(), tries: tries + 1 }))
    const { text, actions } = adviceOn(what, failure, tries, retry)
    return display === 'message'
      ? null
      : display(
          <span className="load-failed" role="alert">
            <Phrase>{text} </Phrase>
            {actions.map(({ label, run }) => (
              <Button key={label} variant="line" disabled={isTrying} onClick={run}>
                {label}
              </Button>
            ))}
          </span>,
        )
  }
  return Object.assign(Lazy, {
    preload: () =>
      load().then(
        (loaded) => void (Part = loaded),
        () => undefined,
      ),
  })
}
