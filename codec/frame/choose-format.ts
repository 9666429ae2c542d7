/** Lists the nested formats, and opens bytes in a format that the user chose. */
import { quotedText } from '../bytes/visible-text.ts'
import type { Layout } from '../layout/layout.ts'
import { secrecyOfFormat, type SecretMark } from '../nested/secrets/echoed-secrets.ts'
import type { NestedFormat } from '../nested/nested-format.ts'
import { allFormats, openedLike, formatNamed } from './nested-formats.ts'

/** What a menu needs to know of a nested format. */
export type FormatInfo = Pick<NestedFormat, 'name' | 'label' | 'group'>

const infoOf = ({ name, label, group }: NestedFormat): FormatInfo => ({ name, label, group })

/** All nested formats. For records and the rows around them, `topic:<name>` can be chosen as well. */
export const listFormats = (): FormatInfo[] => allFormats().map(infoOf)

/** The nested formats that these bytes look like. */
export const formatsFor = (bytes: Uint8Array): FormatInfo[] =>
  allFormats()
    .filter((format) => format.fits(bytes))
    .map(infoOf)

/**
 * Reads the bytes at `path` as `name` and returns the new layout. The path is that of a bytes field, a record's key or
 * value, or with `topic:<name>` a row with records below it. `bytes` leaves the bytes closed, null removes the choice.
 * Throws RangeError for an unknown format.
 */
export function readAs(layout: Layout, path: string, name: string | null): Layout {
  const chosen = new Map(layout.subject.formats)
  if (name === null) chosen.delete(path)
  else if (name === 'bytes' || secrecyOfFormat(name) || name.startsWith('topic:') || formatNamed(name))
    chosen.set(path, name)
  else throw new RangeError(`There is no format ${quotedText(name)}`)
  return openedAs(layout, chosen)
}

/** The layout with these rows masked. */
export const withMarks = (layout: Layout, marks: readonly SecretMark[] = []): Layout =>
  marks.length === 0 ? layout : openedAs(layout, new Map([...(layout.subject.formats ?? []), ...marks]))

/** The layout with nested formats opened, and these formats chosen by path. */
export function openedAs(layout: Layout, chosen: ReadonlyMap<string, string>): Layout {
  const plain = (layout.subject.readPlain ?? layout.subject.read)(layout.bytes)
  return openedLike(layout, plain, chosen)
}
