/** Checks the response of a pane against its request, after every edit of either, and marks what does not match. */
import { useEffect, useMemo, useSyncExternalStore } from 'react'
import { useStore } from 'zustand'
import { createStore } from 'zustand/vanilla'
import type { checkResponse, Layout, ResponseMismatch } from '../../../codec/index.ts'
import { loadCode } from '../../ui/load-code.ts'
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
  const { checkResponse: check, ranksHigher, withMismatches } = useStore(rulesStore)
  const { subscribe, read } = useMemo(() => watchMismatches(response, check), [response, check])
  const found = useSyncExternalStore(subscribe, read, () => NONE)
  const isLoading = found === undefined
  useEffect(() => {
    if (isLoading) void loadRules()
  }, [isLoading])

  const mismatches = found && response && !ranksHigher?.(response.verdict) ? found : NONE
  const [document, partner, path] = [response?.shown.document, response?.partner, mismatches[0]?.path]
  // A pair opens on its first mismatch. An edit never moves the selection.
  useEffect(() => {
    if (document && partner && path !== undefined) selectOnArrival(document, partner, path)
  }, [document, partner, path])

  return useMemo(() => {
    if (isLoading) return frames.map((frame) => ({ ...frame, isPending: true }))
    if (!withMismatches || mismatches.length === 0) return frames
    return frames.map((one) => withMismatches(one, one === response, mismatches))
  }, [frames, response, mismatches, isLoading, withMismatches])
}
