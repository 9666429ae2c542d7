/** Reads the version steps that releases up to 2.0.0 stored. They knew an element by its key, and a step could fail. */
import { sameBytes } from '../../bytes/byte-arrays.ts'
import { decodePlain } from '../../frame/decode.ts'
import { structValue } from '../../message/value.ts'
import type { ResolvedStruct, ResolvedType, StructValue, Value } from '../../schema/types.ts'
import { findNamingField, keyFieldsOf } from '../element-keys.ts'
import { isArrayValue, isSameValue, isStructValue, listFields, type MemberValue } from './carry-over.ts'
import type { VersionStep } from './change-version.ts'
import { structsOf, type Subject } from './convert-values.ts'
import type { VersionedFrame } from './edit-history.ts'
import { listNew, NEW, type Origins, toOrigins } from './origins.ts'

interface OldStep {
  readonly from: VersionedFrame
  /** After a failed step, `bytes` are an example. */
  readonly to: Omit<VersionStep['to'], 'givenUp'> & { readonly givenUp?: readonly string[]; readonly failed?: boolean }
}

export interface UpgradedSteps {
  readonly steps: readonly VersionStep[]
  /** The frames that a failed step replaced, each with the steps that led to it. */
  readonly stranded: readonly { readonly frame: VersionedFrame; readonly steps: readonly VersionStep[] }[]
}

/** `frame` is the one that the steps and later edits led to. An invalid step is left out with those before it. */
export function upgradeSteps(stored: readonly unknown[], frame: VersionedFrame, subject: Subject): UpgradedSteps {
  const { lo, hi } = subject.api.versions
  const isFrame = (one?: VersionedFrame): boolean =>
    one?.bytes instanceof Uint8Array && one.version >= lo && one.version <= hi
  const stranded: UpgradedSteps['stranded'][number][] = []
  let chain: OldStep[] = []
  for (const step of stored as readonly (OldStep | undefined)[]) {
    const isValid = isFrame(step?.from) && isFrame(step!.to) && Array.isArray(step!.to.dropped)
    if (isValid && step!.to.failed === true)
      stranded.push({ frame: step!.from, steps: upgradeChain(chain, step!.from, subject) })
    chain = isValid && step!.to.failed !== true ? [...chain, step!] : []
  }
  return { steps: upgradeChain(chain, frame, subject), stranded }
}

function upgradeChain(chain: readonly OldStep[], frame: VersionedFrame, subject: Subject): VersionStep[] {
  if (chain.at(-1)?.to.version !== frame.version) return []
  return chain.map(({ from, to: { failed: _, givenUp = [], ...to } }, i) => {
    const edited = chain[i + 1]?.from ?? frame
    const origins = sameBytes(to.bytes, edited.bytes) ? undefined : matchFrames(to, edited, subject)
    return { from, to: { ...to, givenUp: givenUp.map((name) => ({ name })) }, ...(origins && { origins }) }
  })
}

/** A broken frame is matched as far as it can be read. */
function matchFrames(shown: VersionedFrame, edited: VersionedFrame, subject: Subject): Origins | undefined {
  const read = ({ bytes, version }: VersionedFrame): Value => {
    const layout = decodePlain(bytes, { format: 'size+header+body', side, apiKey: api.apiKey, version })
    return layout.row('body') < 0 ? {} : structValue(layout.tape, layout.row('body'))
  }
  const { api, side } = subject
  try {
    return match({ kind: 'struct', struct: structsOf(subject, shown.version).body }, read(shown), read(edited))
  } catch {
    return 'unknown'
  }
}

function match(type: ResolvedType, shown: MemberValue, edited: MemberValue): Origins | undefined {
  if ((type.kind !== 'struct' && type.kind !== 'array') || isSameValue(shown, edited)) return undefined
  if (type.kind === 'struct' && isStructValue(shown) && isStructValue(edited)) {
    const parts = listFields(type.struct).map(
      ({ key, type: own }) => [key, match(own, shown[key], edited[key])] as const,
    )
    return toOrigins(undefined, Object.fromEntries(parts))
  }
  if (type.kind !== 'array' || !isArrayValue(shown) || !isArrayValue(edited)) return 'unknown'
  const { element } = type
  const indexes = matchByKey(shown, edited, element.kind === 'struct' ? createKeyReader(element.struct) : (one) => one)
  const parts = indexes.flatMap((from, i) =>
    from === NEW ? [] : [[from, match(element, shown[from], edited[i])] as const],
  )
  // An element that is gone while another has come may be the same one with a new key.
  const isUncertain = indexes.includes(NEW) && parts.length < shown.length
  return toOrigins({ count: shown.length, indexes, isUncertain }, Object.fromEntries(parts))
}

type KeyReader = (element: Value) => unknown

function createKeyReader({ fields }: ResolvedStruct): KeyReader | undefined {
  const scalars = fields.filter(({ type }) => type.kind !== 'array')
  const keys = [...keyFieldsOf(scalars), findNamingField(scalars) ?? []].flat()
  return keys.length > 0
    ? (element) => keys.map(({ key }) => (element as StructValue)[key] as string).join('\0')
    : undefined
}

/** For each element after the edits, its index before. Elements without a unique key match only if none changed. */
function matchByKey(before: readonly Value[], after: readonly Value[], readKey: KeyReader | undefined): number[] {
  const group = (elements: readonly Value[]): Map<unknown, number[]> =>
    Map.groupBy(elements.keys(), (i) => readKey?.(elements[i]!))
  const [olds, sources] = [group(before), listNew(after.length)]
  for (const [key, indexes] of group(after)) {
    const old = olds.get(key) ?? []
    if (old.length !== indexes.length) continue
    const isUnique = readKey !== undefined && old.length === 1
    if (isUnique || old.every((from, i) => isSameValue(before[from], after[indexes[i]!])))
      for (const [i, from] of old.entries()) sources[indexes[i]!] = from
  }
  return sources
}
