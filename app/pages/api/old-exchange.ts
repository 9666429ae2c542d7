/** Reads the exchanges that releases up to 2.0.0 stored. */
import { type ApiInfo, sameBytes, type Side, SIDES, upgradeSteps } from '../../../codec/index.ts'
import { frameOf } from '../../document/examples.ts'
import { type DocumentSource, NO_FORMATS } from '../../document/source.ts'
import { isStoredFrame } from '../../document/stored-frames.ts'
import { mapSides } from './exchange.ts'
import type { StoredExchange } from './stored-exchange.ts'

type OldSides = Partial<Readonly<Record<Side, Pick<DocumentSource, 'bytes' | 'formats'>>>>

/** Only the sides that differ from the filling are there. With `isUndone`, they are the edits that Redo would bring. */
export interface OldExchange extends OldSides, Pick<StoredExchange, 'version' | 'topicNames' | 'isError'> {
  readonly filling?: StoredExchange['filling']
  /** Since 1.4.0. It orders the record and the URLs in history entries. */
  readonly revision?: number
  /** Since 1.3.0. */
  readonly basis?: {
    readonly formatVersion: number
    readonly opened?: OldSides & { readonly version: number }
    readonly steps: Partial<Readonly<Record<Side, readonly unknown[]>>>
  }
}

interface Upgraded {
  readonly exchange: StoredExchange
  /** The frames that a version step could not convert, and replaced by a sample. */
  readonly stranded: readonly StoredExchange[]
}

/** Those releases did not know which side was edited, so each stored one counts as edited. */
export function upgradeExchange(old: OldExchange, api: ApiInfo, isImported: boolean): Upgraded {
  const { version, filling = 'smallest', topicNames, isError } = old
  const basis = old.basis?.formatVersion === 1 ? old.basis : undefined
  const frameAt = (side: Side, at: number, own?: OldSides[Side]): DocumentSource => ({
    bytes: own?.bytes ?? frameOf(filling, api, side, at),
    spec: { format: 'size+header+body', side, apiKey: api.apiKey, version: at },
    formats: own?.formats ?? NO_FORMATS,
  })
  const isValid = (start?: OldSides & { readonly version: number }): boolean =>
    start !== undefined &&
    start.version >= api.versions.lo &&
    start.version <= api.versions.hi &&
    SIDES.every((side) => isStoredFrame(start[side]))
  // Imported frames that were stored without their start are their own.
  const ownStart = isImported ? old : undefined
  const start = isValid(basis?.opened) ? basis!.opened : ownStart
  const opened = start && {
    version: start.version,
    ...mapSides((side) => start[side] && frameAt(side, start.version, start[side])),
  }
  const common = { formatVersion: 2, filling, opened, topicNames } as const
  const stranded: StoredExchange[] = []
  const frames = mapSides((side) => {
    const shown = frameAt(side, version, old[side])
    const isOwnStart = opened?.[side] && sameBytes(opened[side].bytes, shown.bytes)
    const unedited = (isOwnStart ? undefined : opened?.[side]) ?? frameAt(side, version)
    const toEdited = (frame: DocumentSource, steps: DocumentSource['steps'] = []): DocumentSource => ({
      ...frame,
      unedited: { bytes: unedited.bytes, spec: unedited.spec },
      steps: steps.length > 0 ? steps : undefined,
    })
    const upgraded = upgradeSteps(basis?.steps[side] ?? [], { bytes: shown.bytes, version }, { api, side })
    for (const { frame, steps } of upgraded.stranded) {
      const own = frameAt(side, frame.version, { bytes: frame.bytes, formats: NO_FORMATS })
      stranded.push({ ...common, version: frame.version, [side]: toEdited(own, steps) })
    }
    return old[side] || upgraded.steps.length > 0 ? toEdited(shown, upgraded.steps) : undefined
  })
  return { exchange: { ...common, version, isError, ...frames }, stranded }
}
