/** A frame of the editor or of Compare in another version. What a version cannot carry waits in the frame's steps. */
import {
  changeVersion,
  decodeFrame,
  getApi,
  isUnedited,
  loadCodecsIn,
  sameBytes,
  type Side,
  type VersionStep,
} from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'
import { FILLINGS, frameOf } from '../../document/examples.ts'
import { type DocumentSource, hidesValues, markEdited } from '../../document/source.ts'
import { loadCode } from '../../ui/load-code.ts'
import { sayUndoable, warn } from '../../ui/messages.ts'
import type { WholeFrame } from '../share/open-exchange.ts'

/** Makes a ready-made frame anew at a version; undefined if it cannot. */
export type Remake = (version: number) => Uint8Array | undefined

const remakes = new WeakMap<Uint8Array, Remake>()

export const noteRemake = (bytes: Uint8Array, remake: Remake): void => void remakes.set(bytes, remake)

/** The results of the steps whose losses the editor has told. */
export const toldSteps = new WeakSet<VersionStep['to']>()

function findRemake({ bytes, steps, spec: { apiKey, side, version } }: WholeFrame): Remake | undefined {
  const api = getApi(apiKey)!
  // A frame that a step gave can equal a filling by chance.
  const filling = (steps ? [] : FILLINGS).find((one) => sameBytes(frameOf(one, api, side, version), bytes))
  return remakes.get(bytes) ?? (filling && ((at) => frameOf(filling, api, side, at)))
}

/** Undefined if the frame is broken. A response repeats `request`, which has the new version. */
export function convertValues(frame: WholeFrame, version: number, request?: Uint8Array): WholeFrame | undefined {
  const { bytes, spec, formats, typed, maskedLengths } = frame
  const { format, side, apiKey } = spec
  const options = { api: getApi(apiKey)!, side, version, steps: frame.steps, request }
  const change = changeVersion({ bytes, version: spec.version }, options)
  if (!change) return undefined
  // Copies, because the way can lead back to a step of the editor, whose loss must then be told again.
  const steps = change.steps.length > 0 ? change.steps.map((step) => ({ ...step, to: { ...step.to } })) : undefined
  const next = { bytes: change.bytes, spec: { format, side, apiKey, version }, formats, typed, steps, maskedLengths }
  if (!isOnlyStepped(frame)) return { ...next, unedited: markEdited(frame, next).unedited }
  // Values that are hidden exist nowhere else on the page, so they count as an edit while they are.
  const from = hidesValues(next) ? steps!.at(-1)!.from : undefined
  return { ...next, unedited: from && { bytes: from.bytes, spec: { ...next.spec, version: from.version } } }
}

function isOnlyStepped({ bytes, unedited, steps }: DocumentSource): boolean {
  const last = steps?.at(-1)
  return !unedited || (last !== undefined && isUnedited(last, bytes) && sameBytes(last.from.bytes, unedited.bytes))
}

/** The same, but a ready-made frame is made anew. */
export function convertFrame(frame: WholeFrame, version: number, request?: Uint8Array): WholeFrame | undefined {
  const { format, side, apiKey } = frame.spec
  if (version === frame.spec.version) return frame
  const remake = findRemake(frame)
  const bytes = remake?.(version)
  if (!remake || !bytes) return convertValues(frame, version, request)
  noteRemake(bytes, remake)
  return { bytes, spec: { format, side, apiKey, version }, formats: frame.formats }
}

/**
 * Loads the codecs that the next version step needs for the records that were set aside. The shown frame may not use them.
 * If the user gives up on a download, that step's notice says that the records keep their format.
 */
export async function loadSetAsideCodecs({ steps = [], spec: { side, apiKey } }: DocumentSource): Promise<void> {
  for (const { from } of steps) {
    const layout = decodeFrame(from.bytes, { side: side!, apiKey, version: from.version })
    await loadCode(() => loadCodecsIn(layout), 'The compression codec').catch(() => undefined)
  }
}

interface ExampleOffer {
  readonly run: () => void
  /** The refusal lasts until one of them changes. */
  readonly documents: readonly ByteDocument[]
}

/** Says that a step was refused. `subject` is such as `The request`. */
export function refuseStep(subject: string, version: number, example?: ExampleOffer): void {
  const text = `${subject} cannot be converted to v${version}. Fix the errors first.`
  const actions = example ? [{ label: `Use the v${version} example`, run: example.run }] : []
  const retract = sayUndoable(text, () => warn(text, { actions }))
  const stops = (example?.documents ?? []).map(({ store }) =>
    store.subscribe((now, before) => {
      if (now.bytes === before.bytes) return
      retract()
      for (const stop of stops) stop()
    }),
  )
}

export const nameSides = (sides: readonly Side[]): string => `The ${sides.join(' and the ')}`
