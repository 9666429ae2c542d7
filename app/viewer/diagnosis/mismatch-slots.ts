/**
 * Where a pane shows the rules that a response breaks. A pair that arrives with them has a bar above both sides. An edit must not
 * move the rows, so what it breaks is listed behind a button in the verdict. Both load with the rules.
 */
import { useState } from 'react'
import { sameBytes } from '../../../codec/index.ts'
import { useBroker } from '../../document/broker-store.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { lazyPart } from '../../ui/lazy-part.tsx'
import type { JudgedFrame } from './use-verdicts.ts'

export const MismatchBar = lazyPart(
  async () => (await import('./response-rules.ts')).MismatchBar,
  'The list of warnings',
)
export const MismatchButton = lazyPart(
  async () => (await import('./response-rules.ts')).MismatchButton,
  'The list of warnings',
)

const useHasBytes = ({ shown }: JudgedFrame, wanted: Uint8Array | undefined): boolean =>
  useDocument(shown.document, ({ bytes }) => wanted !== undefined && sameBytes(bytes, wanted))

const useIsOriginal = (frame: JudgedFrame): boolean =>
  useHasBytes(frame, (frame.findOriginal?.() ?? frame.shown.document.original).bytes)

const useIsEdited = ({ shown }: JudgedFrame): boolean =>
  useDocument(shown.document, ({ lastEdit }) => lastEdit !== null)

/** A bar is `held` at its height once the pair is edited, even if the edit leaves no warning. */
type BarState = 'none' | 'fitted' | 'held'

export function useMismatchBar(frames: readonly JudgedFrame[]): BarState {
  const [first, last] = [frames[0]!, frames.at(-1)!]
  const sent = useBroker(({ attempts }) => attempts.get(first.shown.document))
  const isReceived = [useHasBytes(first, sent?.bytes), useHasBytes(last, sent?.result?.response?.bytes)].every(Boolean)
  const isOriginal = [useIsOriginal(first), useIsOriginal(last)].every(Boolean)
  const isEdited = [useIsEdited(first), useIsEdited(last)].some(Boolean)
  // A lone response, as in an exercise, is checked only when the user asks.
  const isAsArrived = isOriginal || isReceived || frames.length === 1
  const hasMismatches = frames.some(({ mismatches }) => mismatches)
  const [ownerOfBar, setOwnerOfBar] = useState<unknown>()
  const chooseState = (): BarState => {
    if (isAsArrived) return hasMismatches ? 'fitted' : 'none'
    return ownerOfBar === last.shown.document && (hasMismatches || isEdited) ? 'held' : 'none'
  }
  const state = chooseState()
  const owner = state === 'none' ? undefined : last.shown.document
  if (owner !== ownerOfBar) setOwnerOfBar(owner)
  return state
}
