/** Checks the response of a pane against its request, after every edit of either, and marks what does not match. */
import { useEffect, useMemo, useSyncExternalStore } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import { type checkResponse, type Layout, rankEntries, type ResponseMismatch } from '../../../codec/index.ts'
import { loadCode } from '../../ui/load-code.ts'
import { assessState } from './assess-state.ts'
import { MismatchBar, MismatchButton } from './mismatch-slots.ts'
import type * as Rules from './response-rules.ts'
import { selectOnArrival } from './select-on-arrival.ts'
import type { JudgedFrame, PaneFrame } from './use-verdicts.ts'

const NONE: readonly ResponseMismatch[] = []

const rulesStore = createStore<Partial<typeof Rules>>()(() => ({}))

async function loadRules(): Promise<void> {
  const rules = await loadCode(() => import('./response-rules.ts'))
  // So that neither suspends when the first mismatch is drawn.
  await Promise.all([MismatchBar.preload(), MismatchButton.preload()])
  rulesStore.setState(rules)
}

/** A store whose value is undefined until the rules have loaded. Equal results are one object, so typing causes no render. */
function watchMismatches(frame: PaneFrame | undefined, check: typeof checkResponse | undefined) {
  const stores = frame?.partner && !frame.isStale ? [frame.shown.document.store, frame.partner.store] : []
  let inputs: readonly (Layout | string | undefined)[] = []
  let result: readonly ResponseMismatch[] | undefined = NONE
  return {
    subscribe: (onChange: () => void) => {
      const stops = stores.map((store) => store.subscribe(onChange))
      return () => stops.forEach((stop) => stop())
    },
    read: () => {
      const [response, request] = stores.map((store) => store.getState())
      if (!response || !request) return NONE
      const { layout, newElement } = response
      const now = [layout, request.layout, newElement]
      if (now.every((input, i) => input === inputs[i])) return result
      inputs = now
      const against = frame?.getCheck?.() ?? 'request'
      const asked = against === 'request' ? request.layout : undefined
      const all = against === 'none' ? NONE : check?.(layout, asked, { races: 'remark' })
      // The rules wait until the user has left an element that was just added.
      const found = all?.filter(({ path }) => !newElement || !path.startsWith(newElement))
      if (JSON.stringify(found) !== JSON.stringify(result)) result = found
      return result
    },
  }
}

/** Returns the frames with the verdict and the marks of the rules that the response breaks. */
export function useMismatches(frames: readonly JudgedFrame[]): readonly JudgedFrame[] {
  const response = frames.find(({ shown }) => shown.document.store.getState().spec.side === 'response')
  const { checkResponse: check, withMismatches } = useStore(rulesStore)
  const { subscribe, read } = useMemo(() => watchMismatches(response, check), [response, check])
  const found = useSyncExternalStore(subscribe, read, () => NONE)
  const isLoading = found === undefined
  useEffect(() => {
    if (isLoading) void loadRules()
  }, [isLoading])

  const assessment = useMemo(
    () =>
      response && found?.length
        ? assessState(response.shown.document.store.getState(), { ...response, brokenRules: found })
        : undefined,
    [response, found],
  )
  // A malformed frame, or one with a fix for another mistake, says that first, and has these among its remarks.
  const lead = assessment && rankEntries(assessment)[0]
  const path = lead?.kind === 'mismatch' ? lead.path : undefined
  const [document, partner] = [response?.shown.document, response?.partner]
  // A pair opens on its first mismatch, unless a diagnosis finds another cause. An edit never moves the selection.
  const isFinal = response?.isPending === false
  useEffect(() => {
    if (document && partner && path !== undefined && isFinal) selectOnArrival(document, partner, path)
  }, [document, partner, path, isFinal])

  return useMemo(() => {
    if (isLoading) return frames.map((frame) => ({ ...frame, isPending: true }))
    if (!withMismatches || !assessment) return frames
    const all = frames.map((one) => (one === response ? { ...one, brokenRules: found } : one))
    return path === undefined ? all : all.map((one, i) => withMismatches(one, frames[i] === response, assessment))
  }, [frames, response, found, assessment, path, isLoading, withMismatches])
}
