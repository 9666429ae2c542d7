/**
 * What the user has chosen about a frame is fixed, and the rest of its spec is inferred again after each choice. The choice
 * is a property of the spec that it led to, so undo and storage keep both together.
 */
import {
  type DescribedDiagnosis,
  bareSpec,
  type Format,
  type FrameSpec,
  hasHeader,
  headerStart,
  isBroken,
  isOfMessage,
  isPart,
  listPartSpecs,
  sameSpec,
  UNRECOGNISED_FORMAT,
} from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import type { FoundFrame } from '../../workers/paste-types.ts'
import { diagnoseInWorker } from '../../workers/run-job.ts'

const CHOICE_KEYS = ['format', 'side', 'apiKey', 'version', 'headerVersion'] as const
export type ChoiceKey = (typeof CHOICE_KEYS)[number]
export type SpecChoices = Partial<Pick<FrameSpec, ChoiceKey>>

export interface ChosenSpec extends FrameSpec {
  readonly chosen?: SpecChoices
  /** Whether the parts that were not chosen are a guess. */
  readonly isGuess?: boolean
}

/** How a frame was read before any choice. */
export interface FoundReading extends Pick<
  FoundFrame,
  'bytes' | 'spec' | 'sure' | 'partner' | 'direction' | 'isHinted' | 'openVersions'
> {
  /** Whether the spec came with the bytes, as from the editor, so that no search would find it again. */
  readonly isStated?: true
}

const withoutUndefined = (choices: SpecChoices): SpecChoices =>
  Object.fromEntries(CHOICE_KEYS.flatMap((key) => (choices[key] === undefined ? [] : [[key, choices[key]]])))

/** Whether this part of a spec is written in the bytes. */
export const isInHeader = (spec: FrameSpec, key: ChoiceKey): boolean =>
  spec.side === 'request' && hasHeader(spec) && (key === 'apiKey' || key === 'version')

function readHeaderApi(bytes: Uint8Array, spec: FrameSpec): SpecChoices | undefined {
  const start = headerStart(spec)
  if (!isInHeader(spec, 'apiKey') || bytes.length < start + 4) return undefined
  const view = new DataView(bytes.buffer, bytes.byteOffset + start)
  return { apiKey: view.getInt16(0), version: view.getInt16(2) }
}

/** The spec of edited bytes. A request is decoded by the API key and version in its header, so an edit of those replaces any choice of them. */
export function followHeader(before: Pick<FoundReading, 'bytes' | 'spec'>, bytes: Uint8Array): ChosenSpec {
  const spec: ChosenSpec = before.spec
  const [old, edited] = [readHeaderApi(before.bytes, spec), readHeaderApi(bytes, spec)]
  if (!edited || sameSpec(old ?? {}, edited)) return spec
  const chosen = spec.chosen && withoutUndefined({ ...spec.chosen, apiKey: undefined, version: undefined })
  return { ...spec, ...edited, ...(chosen && { chosen }) }
}

/** A link, a fix or an earlier release gives a whole spec. Of that, the parts that differ from the found one count as chosen. */
export function listChoices(spec: ChosenSpec, found: FoundReading): SpecChoices {
  if (spec.chosen) return spec.chosen
  if (spec.format === UNRECOGNISED_FORMAT) return {}
  const differs = (key: ChoiceKey): boolean => spec[key] !== found.spec[key] || (key === 'apiKey' && differs('version'))
  const isChosen = (key: ChoiceKey): boolean => differs(key) && !isInHeader(spec, key)
  return withoutUndefined(Object.fromEntries(CHOICE_KEYS.filter(isChosen).map((key) => [key, spec[key]])))
}

/** Whether a spec is a guess, in a part that the user has not chosen. */
export const isGuessed = (spec: ChosenSpec, found: Pick<FoundReading, 'spec' | 'sure'>): boolean =>
  spec.chosen ? spec.isGuess === true : spec === found.spec && !found.sure

/** What the frame's source, its request or its direction says, unless a choice contradicts it. */
function listKnown({ spec, isStated, partner, direction }: FoundReading, chosen: SpecChoices): SpecChoices {
  const { side, apiKey, version } = spec
  const agrees = (key: ChoiceKey): boolean => (chosen[key] ?? spec[key]) === spec[key]
  if (isStated) return isOfMessage(spec) && agrees('apiKey') ? spec : {}
  if (!agrees('side')) return {}
  if (side === 'response' && partner !== undefined) return agrees('apiKey') ? { side, apiKey, version } : { side }
  return direction === 'client' || direction === 'server' ? { side } : {}
}

const listFixed = (found: FoundReading, chosen: SpecChoices): SpecChoices =>
  withoutUndefined({ ...listKnown(found, chosen), ...chosen })

/** The arrays that can be chosen together with these choices. */
export const listPartFormats = (found: FoundReading, chosen: SpecChoices): Format[] => [
  ...new Set(listPartSpecs({ ...listFixed(found, chosen), format: undefined }).map(({ format }) => format)),
]

/** Drops a chosen array that the message lacks. */
export const withinMessage = (found: FoundReading, chosen: SpecChoices): SpecChoices =>
  isPart(chosen) && !listPartFormats(found, chosen).includes(chosen.format!) ? { ...chosen, format: undefined } : chosen

/** An API that the text names decides only among clean readings. */
async function search(
  bytes: Uint8Array,
  fixed: SpecChoices,
  { spec, isHinted }: FoundReading,
): Promise<DescribedDiagnosis> {
  // Aborting would end the worker, and a new one takes longer than the search.
  const diagnose = (choices: SpecChoices) => diagnoseInWorker(bytes, choices, new AbortController())
  const named =
    isHinted &&
    spec.apiKey !== undefined &&
    fixed.apiKey === undefined &&
    (await diagnose({ ...fixed, apiKey: spec.apiKey }))
  return named && !isBroken(named.severity) ? { ...named, sure: false } : diagnose(fixed)
}

/** The spec of the bytes that fits the choices best; UNRECOGNISED_FORMAT if none does. */
export async function inferSpec(bytes: Uint8Array, chosen: SpecChoices, found: FoundReading): Promise<ChosenSpec> {
  const fixed = withoutUndefined(withinMessage(found, listFixed(found, chosen)))
  const { spec: best, sure } = await search(bytes, fixed, found)
  if (!isOfMessage(best)) return { format: best.format, chosen, isGuess: !sure }
  const spec = bareSpec({ ...best, headerVersion: undefined, ...fixed })
  const needsSize = spec.side === 'request' || found.partner !== undefined
  const lacksSize = spec.format === 'header+body' && chosen.format === undefined && needsSize
  return {
    ...(sameSpec(spec, found.spec) && found.spec),
    ...spec,
    ...(lacksSize && { lacksSize }),
    chosen,
    isGuess: !sure,
  }
}

/** The last choices for each document. Only their search may end in a step. */
const latest = new WeakMap<ByteDocument, SpecChoices>()

/** Decodes a document by these choices, as one undo step. It is done at once if nothing has to be searched. */
export async function chooseSpec(document: ByteDocument, choices: SpecChoices, found: FoundReading): Promise<void> {
  const chosen = withoutUndefined(choices)
  const { format } = chosen
  const before = document.source()
  latest.set(document, chosen)
  const isAsFound = Object.keys(chosen).length === 0 && before.bytes === found.bytes
  const isValue = format !== undefined && !isOfMessage({ format })
  const spec: ChosenSpec = isAsFound
    ? found.spec
    : isValue
      ? { format, chosen: { format } }
      : await inferSpec(before.bytes, chosen, found)
  if (latest.get(document) !== chosen || hasChanged(document, before) || spec === before.spec) return
  // `replace` would drop a choice that leaves the reading as it is.
  document.history.record(document, document.source())
  document.restore({ ...document.source(), spec })
}

/** For bytes that were retyped in the text. It adds no undo step, because the change of the text is one. */
export async function inferAgain(document: ByteDocument, found: FoundReading): Promise<void> {
  const before = document.source()
  const { chosen }: ChosenSpec = before.spec
  if (!chosen) return
  const spec = await inferSpec(before.bytes, chosen, found)
  if (!hasChanged(document, before)) document.restore({ ...document.source(), spec })
}

function hasChanged(document: ByteDocument, before: Pick<FoundFrame, 'bytes' | 'spec'>): boolean {
  const { bytes, spec } = document.source()
  return bytes !== before.bytes || spec !== before.spec
}
