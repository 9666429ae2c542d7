/**
 * The bytes of a frame that must not be stored: all that the page masks. A value that is only not known to be harmless
 * is stored whole if the user has typed or kept it, or if a record had it so.
 */
import {
  crc32c,
  findSecrets,
  hasSecrets,
  isMasked,
  ASTERISK,
  type Layout,
  type Range,
  secrecyOf,
} from '../../codec/index.ts'
import type { DocumentState } from './byte-document.ts'
import { documentSecrets, shownSecrets } from './secret-content.ts'
import { type DocumentSource, layoutOf } from './source.ts'

const isSecret = (range: Range): boolean => secrecyOf([range]) === 'secret'

const contentOf = (layout: Layout, row: number): Uint8Array =>
  layout.content(row) ?? layout.bytes.subarray(layout.start(row), layout.end(row))

const describeRow = (layout: Layout, row: number): string =>
  `${layout.shape(row).name} ${crc32c(contentOf(layout, row))}`

/** A config can be named after its value is typed, and then earlier frames have that value without the name. */
const recognisedLate = new Set<string>()

/** Call it with each state that is shown. A secret that is being typed is left out: its start can be any other value. */
export function noteSecrets(state: DocumentState): void {
  const { layout, lastEdit, opened } = state
  if (!hasSecrets(layout) && opened.length === 0) return
  for (const { start } of shownSecrets(state).filter(isSecret)) {
    const row = layout.at(start)
    if (!lastEdit || !layout.path(row).startsWith(lastEdit.path)) recognisedLate.add(describeRow(layout, row))
  }
}

function rangeOf(layout: Layout, row: number): Range {
  const end = layout.end(row)
  return { start: end - contentOf(layout, row).length, end }
}

function listRecognised(layout: Layout): Map<string, Range[]> {
  const found = new Map<string, Range[]>()
  for (let row = 0; row < layout.rowCount && recognisedLate.size > 0; row++) {
    const key = layout.isLeaf(row) && typeof layout.value(row) !== 'number' ? describeRow(layout, row) : ''
    if (!recognisedLate.has(key)) continue
    if (!found.has(key)) found.set(key, [])
    found.get(key)!.push(rangeOf(layout, row))
  }
  return found
}

/** A login's format can be chosen inside a compressed row that is closed by now. */
function findChosenSecrets(layout: Layout, formats: DocumentSource['formats']): Range[] {
  return [...formats].flatMap(([path, format]) => {
    if (!format.startsWith('sasl') || layout.row(path) >= 0) return []
    let outer = path
    while (outer !== '' && layout.row(outer) < 0) outer = outer.replace(/(^|[.[])[^.[]*$/, '')
    const row = layout.row(outer)
    return [row, ...layout.children(row)].flatMap((one) =>
      layout.shape(one).role === 'opaque' ? rangeOf(layout, one) : [],
    )
  })
}

export type ShownFrame = DocumentSource | DocumentState

const getLayout = (frame: ShownFrame): Layout => ('layout' in frame ? frame.layout : layoutOf(frame))

/** Each save has the same earlier frames again, and nearly all have no secret. */
const withoutSecrets = new WeakMap<Uint8Array, DocumentSource['formats']>()

const withAllowedValues = new WeakSet<Uint8Array>()

/** Lets the unvetted values of a frame be stored, also in what is made from it. */
export const allowUnvetted = (bytes: Uint8Array): void => void withAllowedValues.add(bytes)

/** Those of some unvetted values that `shown` has had since it came into the page. */
function listUntyped(unvetted: readonly Range[], layout: Layout, shown: ShownFrame): readonly Range[] {
  const origin = shown.unedited ?? shown
  if (unvetted.length === 0 || withAllowedValues.has(origin.bytes)) return []
  if (origin.bytes === layout.bytes) return unvetted
  const first = layoutOf({ ...origin, formats: shown.formats })
  const values = new Set<string>()
  for (let row = 0; row < first.rowCount; row++) if (first.isLeaf(row)) values.add(describeRow(first, row))
  return unvetted.filter(({ start }) => values.has(describeRow(layout, layout.at(start))))
}

/** `frame` is `shown` itself, or one that it was made from. */
export function findSecretsToMask(frame: ShownFrame, shown: ShownFrame): Range[] {
  if (recognisedLate.size === 0 && withoutSecrets.get(frame.bytes) === frame.formats) return []
  const layout = getLayout(frame)
  const all = 'layout' in frame ? documentSecrets(frame) : findSecrets(layout)
  if (all.length === 0 && frame.formats.size === 0) withoutSecrets.set(frame.bytes, frame.formats)
  const unvetted = all.filter((range) => !isSecret(range))
  const own = [...all.filter(isSecret), ...listUntyped(unvetted, layout, shown)]
  const late = frame === shown ? [] : findLateSecrets(layout, shown)
  return [...own, ...findChosenSecrets(layout, frame.formats), ...late]
}

/** The values of an earlier frame that were recognised as secrets only afterwards. */
function findLateSecrets(earlier: Layout, shown: ShownFrame): Range[] {
  const late = listRecognised(earlier)
  if (late.size === 0) return []
  const masked = findSecretsToMask(shown, shown)
  const isVisible = ({ start }: Range): boolean => !masked.some((one) => one.start <= start && start < one.end)
  // A name can pass for a secret's while it is typed. A value that is shown unmasked by now is none.
  for (const [key, ranges] of listRecognised(getLayout(shown))) if (ranges.some(isVisible)) late.delete(key)
  return [...late.values()].flat()
}

/** Fewer asterisks in a row can be any value. */
const MIN_TELLING_LENGTH = 4

/** Whether a frame still has asterisks in place of a secret that was masked when it was stored. */
export function lacksSecrets({ bytes, layout, maskedLengths }: DocumentState): boolean {
  if (!maskedLengths) return false
  const shortest = Math.min(...maskedLengths.filter((length) => length >= MIN_TELLING_LENGTH))
  return isMasked(layout) || hasAsterisksInRow(bytes, shortest)
}

function hasAsterisksInRow(bytes: Uint8Array, count: number): boolean {
  let run = 0
  for (const byte of bytes) {
    run = byte === ASTERISK ? run + 1 : 0
    if (run >= count) return true
  }
  return false
}

export const LACKS_SECRETS = 'Asterisks stand in place of a password or a token, which was masked.'
