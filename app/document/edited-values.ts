/** Names the values that tell an edited frame from others in a list. */
import { formatValue, hasSecrets, utf8Decode, type Layout, type Role, type Value } from '../../codec/index.ts'
import { type DocumentSource, layoutOf } from './source.ts'

const MAX_VALUE_LENGTH = 32
const MAX_SEARCHED_BYTES = 1024
/** Lengths, counts and checksums only follow an edit. */
const VALUE_ROLES: ReadonlySet<Role> = new Set(['field', 'element', 'entry', 'tagData'])
/** What a new field or element has until something is typed into it. */
const BLANK_VALUES: ReadonlySet<unknown> = new Set([0, -1, 0n, -1n, '', null, false, '0 bytes'])

function forEachValue(layout: Layout, visit: (name: string, value: Value, row: number) => boolean): void {
  for (let row = 0; row < layout.rowCount; row++) {
    const { role, name, label = name, field, secret } = layout.shape(row)
    if (!VALUE_ROLES.has(role) || secret === true || !layout.isLeaf(row) || name === 'apiVersion') continue
    const value = layout.value(row) ?? null
    const comparable = typeof value === 'object' && value !== null ? formatValue(layout, row).text : value
    if (visit(role === 'element' ? (field?.name ?? label) : label, comparable, row)) return
  }
}

const knownValues = new WeakMap<Uint8Array, ReadonlyMap<string, ReadonlySet<Value>>>()

function listValues(frame: DocumentSource): ReadonlyMap<string, ReadonlySet<Value>> {
  if (!knownValues.has(frame.bytes)) {
    const values = new Map<string, Set<Value>>()
    forEachValue(layoutOf(frame), (name, value) => {
      values.set(name, (values.get(name) ?? new Set<Value>()).add(value))
      return false
    })
    knownValues.set(frame.bytes, values)
  }
  return knownValues.get(frame.bytes)!
}

/**
 * Up to `limit` values that the unedited frame has in no field of that name, such as `GroupId "shop"`. So an element
 * that has only moved is none.
 */
export function describeEdits(frame: DocumentSource, own: Layout, limit: number): string[] {
  const { unedited, spec, formats, steps = [] } = frame
  const before = listValues({ ...unedited!, formats })
  const [texts, blanks] = [new Set<string>(), new Set<string>()]
  const { dropped = [], filled = [] } = steps.at(-1)?.to ?? {}
  const addValues = (layout: Layout, isWanted: (name: string) => boolean): void =>
    forEachValue(layout, (name, value, row) => {
      if (!isWanted(name)) return false
      const isBlank = BLANK_VALUES.has(value)
      const isEdited = before.has(name) ? !before.get(name)!.has(value) : !isBlank
      if (isEdited && (!isBlank || blanks.size < limit))
        (isBlank ? blanks : texts).add(`${name} ${truncate(formatValue(layout, row).text)}`)
      return texts.size >= limit
    })
  addValues(own, (name) => !filled.some((one) => one.name === name))
  for (const { from } of dropped.length > 0 ? steps.toReversed() : [])
    if (texts.size < limit)
      addValues(layoutOf({ bytes: from.bytes, spec: { ...spec, version: from.version }, formats }), (name) =>
        dropped.includes(name),
      )
  const words = texts.size > 0 || hasSecrets(own) ? [] : listNewWords(own, unedited!.bytes)
  return [...(texts.size > 0 ? texts : words.length > 0 ? words : blanks)].slice(0, limit)
}

/** What a malformed frame has in place of values: the words in the bytes that were not decoded. */
function listNewWords(layout: Layout, unedited: Uint8Array): string[] {
  const stop = layout.rowCount - 1
  if (stop < 0 || layout.shape(stop).role !== 'undecoded') return []
  const old = utf8Decode(unedited)
  const words =
    utf8Decode(layout.bytes.subarray(layout.start(stop), layout.start(stop) + MAX_SEARCHED_BYTES)).match(
      /[\w.-]{4,}/g,
    ) ?? []
  return words.filter((word) => !old.includes(word)).map((word) => truncate(`"${word}"`))
}

const truncate = (text: string): string =>
  text.length > MAX_VALUE_LENGTH
    ? `${Array.from(text)
        .slice(0, MAX_VALUE_LENGTH - 1)
        .join('')}…`
    : text
