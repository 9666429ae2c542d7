/** Serialises JSON piece by piece, because that of a large frame can exceed the maximum length of a string. */
import { visibleJson } from '../../codec/index.ts'

/** Arrays may be generators, so their elements need not be in memory together. */
export type Json = null | boolean | number | string | Iterable<Json> | { readonly [key: string]: Json }

/**
 * Yields `before`, and then the same text as `visibleJson`, except that -0.0 keeps its sign.
 * `line` is the line break and indentation that start each line; if it is empty, the output is one line.
 */
export function* jsonPieces(value: Json, line = '', before = ''): Iterable<string> {
  const indent = line === '' ? 0 : 2
  if (Object.is(value, -0)) {
    yield `${before}-0.0`
    return
  }
  if (isSimple(value) || isFlat(value)) {
    yield before + visibleJson(value, indent).replaceAll('\n', line)
    return
  }
  const inner = line + ' '.repeat(indent)
  const isList = isIterable(value)
  let start = before + (isList ? '[' : '{')
  const next = (label: string): string => {
    const text = start + inner + label
    start = ','
    return text
  }
  if (isList) for (const element of value) yield* jsonPieces(element, inner, next(''))
  else
    for (const [key, part] of Object.entries(value))
      yield* jsonPieces(part, inner, next(visibleJson(key) + (indent > 0 ? ': ' : ':')))
  yield (start === ',' ? line : start) + (isList ? ']' : '}')
}

const isSimple = (value: Json): value is null | boolean | number | string => typeof value !== 'object' || value === null

const isIterable = (value: object): value is Iterable<Json> => Symbol.iterator in value

/** An object with only scalar values is serialised in one call, which is faster. */
const isFlat = (value: object): boolean =>
  !isIterable(value) && Object.values(value).every((part: Json) => isSimple(part) && !Object.is(part, -0))
