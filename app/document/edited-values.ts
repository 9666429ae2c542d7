/** The values that the user has typed into a frame. They tell it from others in a list. */
import type { StoreApi } from 'zustand/vanilla'
import { type Edit, formatValue, hasSecrets, type Layout, secretsIn, utf8Decode } from '../../codec/index.ts'
import type { DocumentState } from './byte-document.ts'
import { listLayouts } from './schema-store.ts'
import { type DocumentSource, layoutOf } from './source.ts'

export const MAX_LISTED_VALUES = 3
/** More than are listed, because some are secret, or are typed back to what they were. */
const MAX_TYPED_PATHS = 20
const MAX_VALUE_LENGTH = 32
const MAX_SEARCHED_BYTES = 1024

type Paths = DocumentSource['typed']

export const withTyped = (typed: Paths = [], path: string): Paths =>
  typed.includes(path) ? typed : [...typed.slice(1 - MAX_TYPED_PATHS), path]

/** The paths of the typed values after an edit. Each moves with its element. */
export function followTyped(typed: Paths, edit: Edit): Paths {
  const { op, path } = edit
  if (op === 'set' || op === 'null') return withTyped(typed, path)
  if (op === 'insert') {
    const { index = Infinity, values } = edit
    return moveElements(typed, path, (at) => (at < index ? at : at + (values?.length ?? 1)))
  }
  const [, array, digits] = /^(.*)\[(\d+)\]$/.exec(path) ?? []
  const from = Number(digits)
  if (op === 'addTag') return typed
  if (array === undefined) return typed?.filter((one) => !one.startsWith(path))
  const closeGap = (at: number): number => (at > from ? at - 1 : at)
  if (op === 'remove') return moveElements(typed, array, (at) => (at === from ? undefined : closeGap(at)))
  return moveElements(typed, array, (at) => (at === from ? edit.to : closeGap(at) + Number(closeGap(at) >= edit.to)))
}

function moveElements(typed: Paths, array: string, move: (index: number) => number | undefined): Paths {
  return typed?.flatMap((path) => {
    // A batch is inserted into the field that has the batches.
    const [, list, digits, rest] = /^(\.batch|\.message|)\[(\d+)(.*)/s.exec(path.slice(array.length)) ?? []
    if (!path.startsWith(array) || rest === undefined) return path
    const index = move(Number(digits))
    return index === undefined ? [] : `${array}${list!}[${index}${rest}`
  })
}

const stores = new WeakMap<Uint8Array, StoreApi<DocumentState>>()

/** An edited batch is decompressed again only after its bytes have changed, so a save asks for the newest rows. */
export const followRows = (store: StoreApi<DocumentState>): void =>
  void store.subscribe(({ bytes }) => stores.set(bytes, store))

/** Such as `GroupId "shop"`. `frame` is the masked form of `bytes`. */
export function describeEdits(frame: DocumentSource, bytes: Uint8Array): string[] {
  const { typed = [], unedited, spec, formats, steps = [] } = frame
  if (!unedited || typed.length === 0) return []
  const now = stores.get(bytes)?.getState()
  const shown = now?.bytes === bytes ? listLayouts(now) : [layoutOf(frame)]
  const before = layoutOf({ ...unedited, formats })
  let earlier: Layout[] | undefined
  const listEarlier = (): Layout[] =>
    (earlier ??= steps.map(({ from }) => layoutOf({ ...from, spec: { ...spec, version: from.version }, formats })))
  const values = typed.flatMap((path) => {
    const hasPath = (layout: Layout): boolean => layout.row(path) >= 0
    // A version step can have hidden it.
    const layout = shown.find(hasPath) ?? listEarlier().findLast(hasPath)
    const value = layout && readValue(layout, path)
    if (!value || value.text === readValue(before, path)?.text) return []
    return { ...value, order: layout === shown[0] ? layout.row(path) : Number.MAX_SAFE_INTEGER }
  })
  const named = values.sort((a, b) => a.order - b.order).map(({ name, text }) => `${name} ${truncate(text)}`)
  return named.length > 0 ? named : listNewWords(shown[0]!, unedited.bytes)
}

/** What a malformed frame has in place of values: the words in the bytes that were not decoded. */
function listNewWords(layout: Layout, unedited: Uint8Array): string[] {
  const stop = layout.rowCount - 1
  if (stop < 0 || layout.shape(stop).role !== 'undecoded' || unedited.length === 0 || hasSecrets(layout)) return []
  const [old, start] = [utf8Decode(unedited), layout.start(stop)]
  const words = utf8Decode(layout.bytes.subarray(start, start + MAX_SEARCHED_BYTES)).match(/[\w.-]{4,}/g) ?? []
  return words.filter((word) => !old.includes(word)).map((word) => truncate(`"${word}"`))
}

function readValue(layout: Layout, path: string): { readonly name: string; readonly text: string } | undefined {
  const row = layout.row(path)
  if (row < 0 || secretsIn(layout, row).length > 0) return undefined
  const { role, name, label = name, field } = layout.shape(row)
  if (role === 'undecoded') return undefined
  return { name: role === 'element' ? (field?.name ?? label) : label, text: formatValue(layout, row).text }
}

const truncate = (text: string): string =>
  text.length > MAX_VALUE_LENGTH
    ? `${Array.from(text.slice(0, 2 * MAX_VALUE_LENGTH))
        .slice(0, MAX_VALUE_LENGTH - 1)
        .join('')}…`
    : text
