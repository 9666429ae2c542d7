/** Converts a frame to another version for a program: unlike in the editor, no value is set aside and none is made up. */
import { encodeFrame } from '../../frame/encode-frame.ts'
import type { Layout } from '../../layout/layout.ts'
import type { AddedField } from './carry-over.ts'
import { convertValues, findInvalidText, moveValues, subjectOf, valuesOf, withoutImplied } from './convert-values.ts'
import { convertRecords } from './record-versions.ts'

/** The frame with its new fields; or what the version cannot carry; or a field that it needs and the frame lacks. */
type ExactConversion =
  | { readonly bytes: Uint8Array; readonly added: readonly AddedField[] }
  | { readonly lost: string }
  | { readonly unknown: string }

/** As jq writes it. */
export const toJsonPath = (path: string): string =>
  `.${path}`.replace(/\.[A-Z]/g, (start) => start.toLowerCase()).replace(/tagged_fields$/, '_unknownTaggedFields')

/**
 * For a well-formed frame with its header. A response repeats `asked`, its request. Needs `loadCodecs`. Throws EncodeError
 * for a value that does not fit.
 */
export function convertExactly(layout: Layout, to: number, asked?: Layout): ExactConversion {
  const subject = subjectOf(layout)
  const { api, side } = subject
  const from = layout.subject.version!
  const dropped = new Set<string>()
  const mapRecords = (records: Uint8Array): Uint8Array => {
    const converted = convertRecords(records, { message: api[side], from, to }, dropped)
    if (!converted) dropped.add('its records')
    return converted ?? records
  }
  const request = asked && moveValues(subjectOf(asked), valuesOf(asked), asked.subject.version!, to).body
  const { values, added, lost, underivable } = convertValues(subject, valuesOf(layout), from, to, {
    mapRecords,
    request,
  })
  if (underivable?.reason === 'unknown-value') return { unknown: toJsonPath(underivable.path) }
  const path = underivable?.path ?? withoutImplied(lost)[0]?.path ?? findInvalidText(layout)
  if (path !== undefined) return { lost: toJsonPath(path) }
  if (dropped.size > 0) return { lost: [...dropped].join(', ') }
  return {
    bytes: encodeFrame({ side, apiKey: api.apiKey, version: to, ...values }),
    added: [...added.values()].filter(({ field }) => field.tag < 0),
  }
}
