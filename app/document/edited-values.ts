/** Names the values that tell an edited frame from others in a list. */
import { formatValue, hasSecrets, utf8Decode, type Layout, type Role, type Value } from '../../codec/index.ts'
import { type DocumentSource, layoutOf } from './source.ts'

export const MAX_LISTED_VALUES = 3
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

type Values = ReadonlyMap<string, ReadonlySet<Value>>

const knownValues = new WeakMap<Uint8Array, Values>()
/** By the names of what a step hides, which stay the same array through its edits. */
const hiddenValues = new WeakMap<readonly string[], readonly string[]>()

function listValues(frame: DocumentSource): Values {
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
 * Some values that the unedited frame has in no field of that name, such as `GroupId "shop"`. So an element
 * that has only moved is none.
 */
export function describeEdits(frame: DocumentSource, own: Layout): string[] {
  const { unedited, spec, formats, steps = [] } = frame
  const before = listValues({ ...unedited!, formats })
  const last = steps.at(-1)?.to
  const shown = listEdited(own, before, (name) => !last?.filled?.some((one) => one.name === name))
  if (last && !hiddenValues.has(last.dropped)) {
    // A frame that is only stepped is its own start.
    const earlier = last.dropped.length > 0 ? steps.filter(({ from }) => from.bytes !== unedited!.bytes) : []
    const layouts = earlier.map(({ from }) => layoutOf({ ...from, spec: { ...spec, version: from.version }, formats }))
    const isHidden = (name: string): boolean => last.dropped.includes(name)
    hiddenValues.set(
      last.dropped,
      layouts.reverse().flatMap((layout) => listEdited(layout, before, isHidden).texts),
    )
  }
  const texts = [...new Set([...shown.texts, ...(last ? hiddenValues.get(last.dropped)! : [])])]
  const words = texts.length > 0 || hasSecrets(own) ? [] : listNewWords(own, unedited!.bytes)
  return [texts, words, shown.blanks].find(({ length }) => length > 0) ?? []
}

function listEdited(layout: Layout, before: Values, isWanted: (name: string) => boolean) {
  const [texts, blanks] = [new Set<string>(), new Set<string>()]
  forEachValue(layout, (name, value, row) => {
    const known = before.get(name)
    if (known?.has(value) || !isWanted(name)) return false
    const isBlank = BLANK_VALUES.has(value)
    if (isBlank && (!known || blanks.size >= MAX_LISTED_VALUES)) return false
    const listed = isBlank ? blanks : texts
    listed.add(`${name} ${truncate(formatValue(layout, row).text)}`)
    return texts.size >= MAX_LISTED_VALUES
  })
  return { texts: [...texts], blanks: [...blanks] }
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
