/** Examples of any message with a chosen number of elements, and their values as lists to compare. For tests only. */
import { hexEncode } from '../bytes/hex.ts'
import { type ApiInfo, listApis } from '../catalog/apis.ts'
import { getMessage } from '../catalog/message-schemas.ts'
import { sampleValue } from '../edit/samples.ts'
import { isArrayValue, isStructValue, type MemberValue } from '../edit/versions/carry-over.ts'
import { decodeFrame } from '../frame/decode.ts'
import { encodeFrame } from '../frame/encode-frame.ts'
import type { Side } from '../frame/header.ts'
import type { Layout } from '../layout/layout.ts'
import type { StructValue, Value } from '../schema/types.ts'

export function layOut(api: ApiInfo, side: Side, version: number, body: Value): Layout {
  const spec = { side, apiKey: api.apiKey, version }
  return decodeFrame(encodeFrame({ ...spec, header: { correlationId: 9 }, body }), spec)
}

/** The example with `count` elements in each array of the body. Their names and ids differ, equally on both sides. */
export function example(api: ApiInfo, side: Side, version: number, count: number): Layout {
  const vary = (value: MemberValue, key: string, i: number): MemberValue => {
    if (i === 0) return value
    if (isStructValue(value))
      return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, vary(one, name, i)])) as StructValue
    if (typeof value !== 'string' || value === '' || /^A+$/.test(value) || /host|protocol/i.test(key)) return value
    return `${i}${value.slice(/Id$/.test(key) ? String(i).length : 1)}`
  }
  const repeat = (struct: Value, isWanted: (key: string) => boolean): StructValue => {
    const members = Object.entries(struct as StructValue).map(([key, value]) => {
      if (!isWanted(key) || !isArrayValue(value) || value.length === 0) return [key, value]
      // Later versions have the topics inside a group or a transaction.
      const first = isStructValue(value[0]) ? repeat(value[0], (name) => /^topic(?:s|Results)$/.test(name)) : value[0]
      return [key, Array.from({ length: count }, (_, i) => vary(first, key, i))]
    })
    return Object.fromEntries(members) as StructValue
  }
  const body = repeat(sampleValue(getMessage(api[side]), version, 'example'), (key) => !/brokers|apiKeys/.test(key))
  return layOut(api, side, version, body)
}

/** Every value of the body as `Name=value`, sorted. A conversion can move a field, but keeps its name. */
export function listValues(layout: Layout, keep: (row: number) => boolean = () => true): string[] {
  const values: string[] = []
  for (let row = layout.row('body'); row < layout.rowCount; row++) {
    const { role, name, field } = layout.shape(row)
    const isScalar = role === 'element' ? layout.isLeaf(row) : field && !/array|struct/.test(field.type.kind)
    if (!isScalar || !keep(row)) continue
    const content = layout.content(row)
    values.push(`${role === 'element' ? '' : name}=${content ? hexEncode(content) : (layout.value(row) as string)}`)
  }
  return values.sort()
}

export function without(all: readonly string[], some: readonly string[]): string[] {
  const rest = [...all]
  for (const one of some) if (rest.includes(one)) rest.splice(rest.indexOf(one), 1)
  return rest
}

export const isNoDefault = (layout: Layout) => (row: number) => {
  const value = layout.value(row)
  const unset = layout.shape(row).field?.default
  return value instanceof Uint8Array ? value.length > 0 : value !== unset
}

export const valuePart = (named: string): string => named.slice(named.indexOf('='))

export const listVersions = ({ versions: { lo, hi } }: ApiInfo): number[] =>
  Array.from({ length: hi - lo + 1 }, (_, i) => lo + i)

/** Every API with every two of its versions, in both orders. */
export const VERSION_PAIRS = listApis().flatMap((api) =>
  listVersions(api).flatMap((from) => listVersions(api).flatMap((to) => (from === to ? [] : { api, from, to }))),
)