/** The notice below the editor. It is derived from the frames and their basis, so it lasts only while it is true. */
import { isBroken, sameBytes, type Side, SIDES } from '../../../codec/index.ts'
import type { DocumentState } from '../../document/byte-document.ts'
import { type Filling, FILLING_LABELS } from '../../document/examples.ts'
import type { Conversions } from './conversion.ts'
import { type EditorExchange, mapSides } from './exchange.ts'

export function findNotice(exchange: EditorExchange): string | null {
  const { linkNotice, conversions, dismissed, filling } = exchange.store.getState()
  const frames = mapSides((side) => exchange[side].store.getState())
  const losses = conversions === dismissed ? null : describeConversions(conversions, frames, filling)
  return losses ?? (linkNotice?.isTrue() ? linkNotice.text : null)
}

/** What the shown version cannot carry; null if nothing. */
function describeConversions(
  conversions: Conversions,
  frames: Readonly<Record<Side, Pick<DocumentState, 'bytes' | 'layout'>>>,
  filling: Filling,
): string | null {
  const losses: string[] = []
  const remarks: string[] = []
  let canRestore = true
  for (const side of SIDES) {
    const { change } = conversions[side] ?? {}
    if (!change) continue
    const { failed, dropped, version, origin } = change
    const isEdited = !sameBytes(frames[side].bytes, change.bytes)
    if (failed && !isEdited)
      losses.push(
        `The ${side} at v${origin.version} cannot be converted, so v${version} shows ${FILLING_LABELS[filling]}.`,
      )
    if (!failed && dropped.length > 0) {
      losses.push(`The v${version} ${side} cannot carry ${dropped.join(', ')}.`)
      // The values are merged into the frame's own, which a broken frame does not have.
      if (isEdited && frames[side].layout.problems.some(({ severity }) => isBroken(severity))) canRestore = false
    }
    if (change.hasUnconvertedRecords)
      remarks.push(`The ${side} has records that could not be read, so they keep their format.`)
  }
  if (losses.length > 0 && canRestore) losses.push('Changing back restores the values.')
  return [...losses, ...remarks].join(' ') || null
}
