/** The codec's assessment of a document, from the evidence that the page has so far. */
import {
  assess,
  type Assessment,
  type DescribedDiagnosis,
  type Layout,
  type ResponseMismatch,
} from '../../../codec/index.ts'
import type { DocumentState } from '../../document/byte-document.ts'
import { listLayouts } from '../../document/schema-store.ts'

export type JudgedState = Pick<DocumentState, 'bytes' | 'spec' | 'layout' | 'opened' | 'newElement'>

interface Gathered {
  /** Null until the worker has responded. */
  readonly diagnosis?: DescribedDiagnosis | null
  /** Whether the spec is only a guess, because the bytes do not identify themselves. */
  readonly isGuess?: boolean | undefined
  readonly brokenRules?: readonly ResponseMismatch[] | undefined
}

/** A state is assessed without more evidence, with its diagnosis, and with the rules that it breaks as a response. */
const MAX_CACHED = 3
const cache = new WeakMap<Layout, { readonly key: readonly unknown[]; readonly assessment: Assessment }[]>()

export function assessState(
  state: JudgedState,
  { diagnosis = null, isGuess = false, brokenRules }: Gathered = {},
): Assessment {
  const { layout, opened, spec, newElement } = state
  const key = [opened, newElement, diagnosis, isGuess, brokenRules]
  const known = cache.get(layout) ?? []
  const found = known.find((one) => one.key.every((part, i) => part === key[i]))
  if (found) return found.assessment
  const decompressed = listLayouts(state).slice(1)
  const whole = assess({
    layout,
    decompressed,
    spec,
    isGuess,
    diagnosis: diagnosis ?? undefined,
    mismatches: brokenRules,
  })
  // The rules wait until the user has left an element that was just added.
  const entries = whole.entries.filter(
    ({ kind, path }) => kind !== 'rule' || !newElement || !path.startsWith(newElement),
  )
  const assessment = { ...whole, entries }
  cache.set(layout, [{ key, assessment }, ...known].slice(0, MAX_CACHED))
  return assessment
}
