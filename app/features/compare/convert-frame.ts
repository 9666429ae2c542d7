/** A compared frame in another version. As in the editor, what a version cannot carry is set aside. */
import { changeVersion, getApi, sameBytes, type VersionStep } from '../../../codec/index.ts'
import { FILLINGS, frameOf } from '../../document/examples.ts'
import { warn } from '../../ui/messages.ts'
import type { WholeFrame } from '../share/open-exchange.ts'

/** Makes a ready-made frame anew at a version; undefined if it cannot. */
export type Remake = (version: number) => Uint8Array | undefined

/** What is known about frames, by their bytes, which pass between pages and through undo. */
const stepsByBytes = new WeakMap<Uint8Array, readonly VersionStep[]>()
const remakes = new WeakMap<Uint8Array, Remake>()

/** The version steps that led to these bytes, before any edits. */
export const stepsOf = (bytes: Uint8Array): readonly VersionStep[] => stepsByBytes.get(bytes) ?? []

const noteSteps = (bytes: Uint8Array, steps: readonly VersionStep[]): void => void stepsByBytes.set(bytes, steps)

const editorSteps = new WeakSet<VersionStep>()

export function noteEditorSteps(bytes: Uint8Array, steps: readonly VersionStep[]): void {
  noteSteps(bytes, steps)
  for (const step of steps) editorSteps.add(step)
}

/** The editor has told what such a step lost. */
export const isEditorStep = (step: VersionStep): boolean => editorSteps.has(step)

/** Lets a frame that is new to the page owe nothing to the one that it replaces. */
export const noteNewFrame = (bytes: Uint8Array): void => noteSteps(bytes, stepsOf(bytes))

/** Keeps what was set aside through an edit. */
export function noteEdit(before: Uint8Array, after: Uint8Array): void {
  if (!stepsByBytes.has(after)) stepsByBytes.set(after, stepsOf(before))
}

export const noteRemake = (bytes: Uint8Array, remake: Remake): void => void remakes.set(bytes, remake)

function findRemake({ bytes, spec: { apiKey, side, version } }: WholeFrame): Remake | undefined {
  const api = getApi(apiKey)!
  // A frame that a step gave can equal a filling by chance.
  const fillings = stepsOf(bytes).length === 0 ? FILLINGS : []
  const filling = fillings.find((one) => sameBytes(frameOf(one, api, side, version), bytes))
  return remakes.get(bytes) ?? (filling && ((at) => frameOf(filling, api, side, at)))
}

/** Undefined if the frame is broken. A response repeats `request`, which has the new version. */
export function convertFrame(frame: WholeFrame, version: number, request?: Uint8Array): WholeFrame | undefined {
  const { bytes, spec, formats } = frame
  const { format, side, apiKey } = spec
  const withBytes = (own: Uint8Array): WholeFrame => ({ bytes: own, spec: { format, side, apiKey, version }, formats })
  if (version === spec.version) return frame
  const remake = findRemake(frame)
  const remade = remake?.(version)
  if (remake && remade) {
    noteRemake(remade, remake)
    return withBytes(remade)
  }
  const steps = stepsOf(bytes)
  // An edit of the header can have changed the version.
  const previous = steps.at(-1)?.to.version === spec.version ? { steps } : undefined
  const change = changeVersion(
    { bytes, version: spec.version },
    { api: getApi(apiKey)!, side, fallback: { bytes, version }, previous, request },
  )
  if (change.failed) return undefined
  // Copies, because the way can lead back to a step of the editor, whose loss must then be told here.
  noteSteps(
    change.bytes,
    change.steps.map((step) => ({ ...step })),
  )
  return withBytes(change.bytes)
}

export const warnUnconverted = ({ spec }: WholeFrame, version: number): void =>
  warn(`This ${spec.side} cannot be converted to v${version}. Fix its errors first.`)
