/** The stored form of what the editor holds besides its two frames: the opened frames, and what version steps set aside. */
import { type ApiInfo, type Side, SIDES, type VersionStep } from '../../../codec/index.ts'
import { documentSecrecy } from '../../document/secret-content.ts'
import { type DocumentSource, type Formats, NO_FORMATS } from '../../document/source.ts'
import { listConvertedBytes } from './conversion.ts'
import { type Basis, type EditorExchange, type Frames, mapSides, type OpenedFrames } from './exchange.ts'

const FORMAT_VERSION = 1

export type StoredSide = Pick<DocumentSource, 'bytes' | 'formats'>

/** Its property names must not change. A format with another version is ignored. */
export interface StoredBasis {
  readonly formatVersion: typeof FORMAT_VERSION
  readonly opened?: { readonly version: number } & Partial<Readonly<Record<Side, StoredSide>>>
  readonly steps: Partial<Readonly<Record<Side, readonly VersionStep[]>>>
}

export const isStoredSide = (side?: Partial<StoredSide>): boolean =>
  side === undefined || (side.bytes instanceof Uint8Array && side.formats instanceof Map)

/** Documents compare their formats by identity, which the storage does not keep. */
function reuseFormats(formats: Formats, known = NO_FORMATS): Formats {
  const isKnown = formats.size === known.size && [...formats].every(([path, name]) => known.get(path) === name)
  return isKnown ? known : formats
}

export const toSource = (
  stored: StoredSide | undefined,
  { apiKey }: ApiInfo,
  side: Side,
  version: number,
  knownFormats?: Formats,
): DocumentSource | undefined =>
  stored && {
    bytes: stored.bytes,
    spec: { format: 'size+header+body', side, apiKey, version },
    formats: reuseFormats(stored.formats, knownFormats),
  }

const secretBytes = new WeakSet<Uint8Array>()

export const wasSecret = (bytes: Uint8Array): boolean => secretBytes.has(bytes)

/**
 * Notes the bytes that hold a secret while they are shown, since only then are their compressed rows open. A secret can
 * be recognised late, as when its config is named last, so it also counts for the side's earlier versions.
 */
export function watchSecrets(exchange: EditorExchange): void {
  for (const side of SIDES) {
    const { store } = exchange[side]
    const check = (): void => {
      if (documentSecrecy(store.getState()) !== 'secret') return
      const earlier = listConvertedBytes(exchange.store.getState().conversions[side])
      for (const bytes of [store.getState().bytes, ...earlier]) secretBytes.add(bytes)
    }
    store.subscribe(check)
    check()
  }
}

interface WrittenBasis {
  readonly content: StoredBasis
  /** The sides of which it holds something. */
  readonly sides: readonly Side[]
  readonly size: number
  /** Whether a part was left out for its secret. */
  readonly hasSecrets: boolean
}

/** Leaves out each part that holds a secret, or would exceed `limit` bytes. The frames are stored without it. */
export function writeBasis({ opened, conversions }: Basis, limit: number): WrittenBasis {
  let size = 0
  let hasSecrets = false
  const admit = (frames: readonly Uint8Array[]): boolean => {
    const isSecret = frames.some(wasSecret)
    const total = frames.reduce((sum, { length }) => sum + length, size)
    hasSecrets ||= isSecret
    if (frames.length === 0 || isSecret || total > limit) return false
    size = total
    return true
  }
  const steps = mapSides((side) =>
    admit(listConvertedBytes(conversions[side])) ? conversions[side]!.steps : undefined,
  )
  const starts = mapSides((side) => opened?.[side] && { bytes: opened[side].bytes, formats: opened[side].formats })
  const start =
    opened && admit(SIDES.flatMap((side) => starts[side]?.bytes ?? []))
      ? { ...starts, version: opened.version }
      : undefined
  return {
    content: { formatVersion: FORMAT_VERSION, opened: start, steps },
    sides: SIDES.filter((side) => steps[side] ?? start?.[side]),
    size,
    hasSecrets,
  }
}

/** What is valid of a stored basis, for a page that shows these frames. */
export function readBasis(
  stored: StoredBasis | undefined,
  api: ApiInfo,
  shown: Frames & { readonly version: number },
): Pick<Basis, 'opened' | 'conversions'> {
  if (stored?.formatVersion !== FORMAT_VERSION) return { opened: undefined, conversions: {} }
  const hasVersion = (version: number): boolean => version >= api.versions.lo && version <= api.versions.hi
  const isFrame = (frame?: VersionStep['from']): boolean =>
    frame?.bytes instanceof Uint8Array && hasVersion(frame.version)
  const isStep = ({ from, to }: VersionStep): boolean => isFrame(from) && isFrame(to) && Array.isArray(to.dropped)

  const readOpened = ({ opened }: StoredBasis): OpenedFrames | undefined => {
    if (!opened || !hasVersion(opened.version) || !SIDES.every((side) => isStoredSide(opened[side]))) return undefined
    const { version } = opened
    return { version, ...mapSides((side) => toSource(opened[side], api, side, version, shown[side]?.formats)) }
  }
  const conversions = mapSides((side) => {
    const steps = stored.steps[side] ?? []
    const leadsHere = steps.every(isStep) && steps.at(-1)?.to.version === shown.version
    return leadsHere ? { steps } : undefined
  })
  return { opened: readOpened(stored), conversions }
}
