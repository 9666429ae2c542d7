/** Compares every number in the figures' answers with the bytes. */
import { describe, expect, it } from 'vitest'
import { explainValue, hexEncode, isBroken } from '../../../../codec/index.ts'
import { layoutWith } from '../../../document/shown-bytes.ts'
import { encodeText } from '../../../features/calculator/convert.ts'
import { getUnit } from '../../../text/course.ts'
import { WIRE_TYPES } from '../../../text/reference/wire-types.ts'
import { CHAPTERS, FIGURES } from '../chapters.ts'
import { createFigureDocuments } from './figure-documents.ts'
import { cellBytes, figureLines, markChanges } from './figure-lines.ts'
import { type Figure, fullPath } from './figure.ts'
import { computeFrames } from './preset-frames.ts'

/** From two on: “one” is mostly a pronoun. */
const WORDS = 'two three four five six seven eight nine ten eleven'.split(' ')
const NUMBER = new RegExp(`\`[^\`]+\`|−?(?<!N\\+)\\bv?\\d+|\\b(?:${WORDS.join('|')})\\b`, 'gi')

/** Bytes as hex, and all other numbers as numbers. */
const numbersIn = (text: string) =>
  (text.match(NUMBER) ?? []).map((found) => {
    if (found.startsWith('`')) return found.slice(1, -1)
    const word = WORDS.indexOf(found.toLowerCase())
    return word >= 0 ? word + 2 : Number(found.replace('−', '-').replace('v', ''))
  })

/** The rows of a figure in one of its presets. */
async function readRows(figure: Figure, preset: number) {
  const frames = await computeFrames(figure)
  const [start, now] = await Promise.all([0, preset].map((i) => createFigureDocuments(figure, [frames[i]!])))
  return figure.rows.map((row, i) => {
    const state = now!.store.getState()[i]!
    const lines = markChanges(figureLines(row, state), figureLines(row, start!.store.getState()[i]!))
    const cells = lines.flatMap((line) =>
      line.rows.map((at) => ({
        role: line.layout.shape(at).role,
        name: line.layout.path(at).split('.').at(-1),
        hex: hexEncode(cellBytes(line, at), ' '),
        isChanged: line.marked!.has(at),
      })),
    )
    const read = (short: string) => {
      const path = fullPath(row, short)
      const layout = layoutWith(state, path)
      const at = layout.row(path)
      if (at < 0) throw new Error(`${figure.id} has no ${path}`)
      const bytes = layout.bytes.subarray(layout.start(at), layout.end(at))
      const letters = layout.content(at)?.length ?? 0
      return {
        hex: hexEncode(bytes, ' '),
        size: bytes.length,
        value: Number(layout.value(at)),
        meaning: explainValue(layout, at)?.name,
        letters,
        prefix: hexEncode(bytes.subarray(0, bytes.length - letters), ' '),
      }
    }
    return Object.assign(read, { state, cells, changed: cells.filter(({ isChanged }) => isChanged) })
  })
}

type Row = Awaited<ReturnType<typeof readRows>>[number]
/** Gets the preset's rows, and all presets' rows. */
type Measure = (rows: [Row, Row, Row], presets: Row[][]) => unknown[]

/** For a number that an answer gives once, of several places. */
const same = (...values: unknown[]) => (new Set(values).size === 1 ? values[0] : values)
const headerVersion = (row: Row) =>
  Number(row.state.spec.side === 'request') + Number(row.state.layout.row('header._tags') >= 0)
const tagCounts = (row: Row) => row.cells.filter(({ role }) => role === 'tagCount').map(({ hex }) => hex)
const offsetOf = (row: Row, record: number) => row('~.baseOffset').value + row(`~.records[${record}].offsetDelta`).value

const VERSION = 'header.apiVersion'
const NAME = 'body.Topics[0].Name'
const COUNT = 'body.Topics.length'
const TAGS = 'body.Topics[0]._tags'
const ALLOW = 'body.AllowAutoTopicCreation'
const API = 'body.ApiKeys[0]'
const RECORD = '~.records[0]'
const ASSIGNED = '~.AssignedPartitions[0]'
const DATA = 'body.Responses[0].Partitions[0].Records.batch[0]'
const MARKER = 'body.Responses[0].Partitions[0].Records.batch[1]'
const ABORTED = 'body.Responses[0].Partitions[0].AbortedTransactions'

const prefixes: Measure = (rows) => rows.map((row) => row(NAME).prefix)
const counts: Measure = (rows) => rows.map((row) => row(COUNT).hex)
const batchSizes: Measure = (rows) => rows.map((row) => row('~').size)
const nothing: Measure = () => []

/** For each preset: where the numbers of its answer come from, in their order. */
const MEASURES: Record<string, Measure[]> = {
  ping: [
    ([a]) => [hexEncode(Uint8Array.of(0)).length, a(`${RECORD}.value`).size],
    ([a]) => [
      a.changed.length,
      a.changed.filter(({ role }) => /measure|prefix/i.test(role)).length,
      getUnit('classic').number,
      getUnit('batch').number,
    ],
  ],
  'new-field': [
    ([, b]) => [b(VERSION).value, b(ALLOW).hex],
    ([a, b]) => [b(VERSION).value, b.cells.at(-1)!.hex, a(VERSION).value],
  ],
  'too-new': [
    ([, b]) => [
      b('body.ApiKeys.length').value,
      b('body.ApiKeys.length').hex,
      b(`${API}.MaxVersion`).value,
      b(`${API}.MaxVersion`).hex,
    ],
    ([, b]) => [
      b.state.spec.version,
      b('body.ErrorCode').hex,
      b(API).hex,
      b(`${API}.MinVersion`).value,
      b(`${API}.MaxVersion`).value,
    ],
  ],
  'string-length': [
    ([a, b]) => [a(NAME).letters, a(NAME).prefix, b(NAME).prefix],
    ([a, b]) => ['café'.length, a(NAME).letters, a(NAME).hex.slice(-5), a(NAME).prefix, b(NAME).prefix],
    prefixes,
    prefixes,
    ([a, b], presets) => [a(NAME).prefix, b(NAME).prefix, b(NAME).size - presets[3]![1]!(NAME).size],
  ],
  'array-count': [counts, counts, ([a, b]) => [a('body.Topics').hex, b('body.Topics').hex, b('body.Topics').hex]],
  'tag-default': [
    ([a]) => [same(a('body._tags[0].size').value, a('body.ClusterId').size), a('body.ClusterId').letters],
    ([a]) => a.cells.map(({ hex }) => hex),
  ],
  'unknown-tag': [
    ([a]) => tagCounts(a),
    ([a]) => [a(`${TAGS}[0].size`).hex, a(`${TAGS}[0].data`).size],
    ([a]) => [...tagCounts(a), a(`${TAGS}[0].tag`).value, a(`${TAGS}[1].tag`).value],
  ],
  'tag-buffers': [([a]) => [tagCounts(a).length, same(...tagCounts(a))], ([a]) => [tagCounts(a).length]],
  'request-header': [
    ([, b]) => [headerVersion(b), b.cells.at(-1)!.hex],
    (rows) => [same(...rows.map((row) => row('header.clientId').hex))],
  ],
  'wrong-header': [([a]) => [a('header._tags').hex, a(COUNT).hex], ([a]) => [a('body.Topics').hex, a(ALLOW).hex]],
  'response-header': [
    ([a]) => [a('body.ErrorCode').hex],
    ([a], [start]) => [a('body.ErrorCode').hex, headerVersion(start![0]!)],
  ],
  record: [
    ([a]) => [a(`${RECORD}.length`).hex, parseInt(a(`${RECORD}.length`).hex, 16), a(RECORD).size - 1],
    ([a]) => [a(`${RECORD}.valueLength`).hex, a(`${RECORD}.value`).size],
    ([a]) => [~(parseInt(a(`${RECORD}.value`).hex, 16) >> 1), a(`${RECORD}.value`).hex],
    ([a]) => [a(`${RECORD}.value`).size, 2 * a(`${RECORD}.value`).size, a(`${RECORD}.valueLength`).hex],
  ],
  'batch-header': [
    ([a]) => [a('~').size, a(RECORD).size],
    ([a]) => [
      a('~').size,
      a('~').size - 3 * a(RECORD).size,
      same(...[0, 1, 2].map((i) => a(`~.records[${i}]`).size)),
      a('~.batchLength').value,
    ],
  ],
  'base-offset': [([a]) => [a('~.baseOffset').value, offsetOf(a, 0), offsetOf(a, 1)], nothing],
  codecs: [batchSizes, batchSizes, nothing],
  stream: [
    ([a]) => [a('~.compressedRecords').size, a('~.recordCount').value, a.state.opened[0]!.layout!.bytes.length],
    ([a]) => [a('~.compressedRecords').size],
  ],
  'protocol-type': [
    ([a]) => [a('~.length').hex, a('~').size - 1, a(`${ASSIGNED}.Partitions[0]`).value],
    ([a], [start]) => [start![0]!.cells.length - a.cells.length + 1, a('~').prefix, a('~').letters],
  ],
  'two-encodings': [
    ([a]) => [same(a('body.GroupId').letters, a(`${ASSIGNED}.Topic`).letters)],
    ([a]) => [
      new Set([a('body.GroupId').hex, a(`${ASSIGNED}.Topic`).hex]).size,
      a('body.GroupId').prefix,
      a(`${ASSIGNED}.Topic`).prefix,
    ],
  ],
  'passed-on': [
    ([a, b]) => [same(a('~.length').value, b('~.length').value)],
    ([a, b]) => [same(a('~.length').hex, b('~.length').hex), a('~').size - 1],
  ],
  'marker-type': [
    ([a]) => [a(`${MARKER}.records[0].key.Type`).hex],
    ([a]) => [a(`${DATA}.records[0].value`).hex, a(`${MARKER}.records[0].key.Type`).hex, a(`${MARKER}.crc`).hex],
  ],
  'control-bit': [
    ([a]) => [a(`${MARKER}.attributes`).hex, a(`${MARKER}.attributes`).value.toString(2).replaceAll('0', '').length],
    ([a]) => [a(`${MARKER}.attributes`).hex, a(`${MARKER}.records[0].key`).hex, a(`${MARKER}.baseOffset`).value],
  ],
  'aborted-list': [
    ([a]) => [a(ABORTED).hex],
    ([a]) => [
      a(`${ABORTED}.length`).hex,
      same(a(`${ABORTED}[0].ProducerId`).value, a(`${DATA}.producerId`).value),
      same(a(`${ABORTED}[0].FirstOffset`).value, a(`${DATA}.baseOffset`).value),
    ],
  ],
}

const readPresets = (figure: Figure) => Promise.all(figure.presets.map((_, i) => readRows(figure, i)))
const rowsOf = (id: string, preset: number) =>
  readRows(
    FIGURES.find((figure) => figure.id === id)!,
    preset,
  )

describe.each(FIGURES)('the figure $id', (figure) => {
  it('answers with the numbers of its bytes', async () => {
    const presets = await readPresets(figure)
    expect(figure.presets.map(({ answer }) => numbersIn(answer))).toEqual(
      MEASURES[figure.id]!.map((measure, i) => measure(presets[i] as [Row, Row, Row], presets)),
    )
  })

  it('starts with at most 20 cells, and each other preset changes one', { tags: 'landing' }, async () => {
    const [start, ...others] = await readPresets(figure)
    expect(start!.flatMap(({ cells }) => cells).length).toBeLessThanOrEqual(20)
    expect(start!.flatMap(({ changed }) => changed)).toEqual([])
    for (const rows of others) expect(rows.flatMap(({ changed }) => changed)).not.toEqual([])
  })

  it('has well-formed frames, unless it reads them in another way', { tags: 'landing' }, async () => {
    const rows = (await readPresets(figure)).filter((_, i) => !figure.presets[i]!.readAs).flat()
    expect(rows.flatMap(({ state }) => state.layout.problems.filter(({ severity }) => isBroken(severity)))).toEqual([])
  })
})

it.each([
  [
    'ping',
    [
      'size 00 00 00 73',
      'length 4a',
      'batchLength 00 00 00 3d',
      'crc 62 4f e1 de',
      'length 16',
      'valueLength 0a',
      'value 70 69 6e 67 21',
    ],
  ],
  ['new-field', ['AllowAutoTopicCreation 00']],
  ['base-offset', ['baseOffset 00 00 00 00 00 00 13 88']],
  ['marker-type', ['crc 38 f5 f0 22', 'Type 00 00']],
])('the second preset of %s changes only what its answer says', async (id, cells) => {
  const rows = await rowsOf(id, 1)
  expect(rows.flatMap(({ changed }) => changed.map(({ name, hex }) => `${name!} ${hex}`))).toEqual(cells)
})

it.each(['wrong-header', 'response-header'])('both readings of %s show the same bytes', async (id) => {
  const [right, wrong] = await Promise.all([0, 1].map(async (preset) => (await rowsOf(id, preset))[0]!.cells))
  expect(wrong!.map(({ hex }) => hex).join(' ')).toBe(right!.map(({ hex }) => hex).join(' '))
  expect([right![0]!.name, right!.at(-1)!.name]).toEqual(
    id === 'wrong-header' ? ['_tags', 'AllowAutoTopicCreation'] : ['correlationId', 'length'],
  )
})

it('names the winner of one record, and the error of the misread response', async () => {
  expect((await rowsOf('codecs', 2)).map((row) => row('~').size)).toEqual([72, 92, 87])
  expect((await rowsOf('response-header', 1))[0]!('body.ErrorCode').meaning).toBe('OFFSET_NOT_AVAILABLE')
})

const CALCULATORS = CHAPTERS.flatMap(({ ideas }) => ideas.map(({ figure }) => figure)).filter(
  (one) => 'wireType' in one,
)

it.each(CALCULATORS)('the calculator $id answers with the numbers of its bytes', ({ wireType, answers }) => {
  for (const { label, answer } of answers) {
    const bytes = encodeText(
      WIRE_TYPES.find(({ name }) => name === wireType)!,
      label,
    )
    expect(numbersIn(answer)).toEqual([
      Number(label),
      ...(bytes.length > 1 ? [bytes.length] : []),
      hexEncode(bytes, ' '),
    ])
  }
})

it.each([...FIGURES, ...CALCULATORS])('the rule of $id has one or two sentences', ({ rule }) => {
  expect(rule).toMatch(/^[^.]+\.(?: [^.]+\.)?$/)
})

it('has 24 figures with different ids', () => {
  expect(new Set([...FIGURES, ...CALCULATORS].map(({ id }) => id)).size).toBe(24)
})
