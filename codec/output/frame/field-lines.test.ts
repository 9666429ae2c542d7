import { expect, it } from 'vitest'
import {
  decodeFrame,
  exampleFrame,
  fieldLines,
  getApi,
  hexEncode,
  listApis,
  markdownTable,
  type Side,
} from '../../index.ts'
import { isCommonApi, sweep } from '../../testdata/levels.ts'

const example = (name: string, side: Side, version: number) => {
  const api = getApi(name)!
  return decodeFrame(exampleFrame(api, side, version), { side, apiKey: api.apiKey, version })
}

it('has a line for each field, with its bytes, path, type and value', () => {
  const lines = [...fieldLines(example('OffsetDelete', 'request', 0))]
  expect(lines).toContain(
    '000c  00 06 73 68 6f 70 2d 31                          header.clientId nullable_string = "shop-1" (int16 len=6)',
  )
})

it('has only the fields of a range, and of them only the bytes in it', () => {
  const lines = [...fieldLines(example('OffsetDelete', 'request', 0), { range: { start: 2, end: 5 } })]
  expect(lines.map((line) => line.slice(0, 12).trim())).toEqual(['0002  00 40', '0004  00'])
})

it('a Markdown table has all bytes in order, and five cells in each row, whatever the values are', () => {
  for (const api of sweep(listApis(), { landing: isCommonApi }))
    for (const side of ['request', 'response'] as const) {
      const layout = example(api.name, side, api.versions.hi)
      const [head, line, ...rows] = [...markdownTable(layout, { showSecrets: true })]
      expect([head, line]).toEqual(['| Offset | Bytes | Field | Type | Value |', '| --- | --- | --- | --- | --- |'])
      const cells = rows.map((row) => row.slice(2, -2).split(/(?<!\\) \| /))
      expect(new Set(cells.map(({ length }) => length)), api.name).toEqual(new Set([5]))
      expect(cells.map(([, bytes]) => bytes!.replace(/[` ]/g, '')).join(''), api.name).toBe(hexEncode(layout.bytes))
    }
})
