import { describe, expect, it } from 'vitest'
import {
  applyEdit,
  decodeAs,
  decodeFrame,
  encodeFrame,
  encodeRecords,
  getApi,
  getMessage,
  listApis,
  openCompressed,
  sampleValue,
  SIDES,
  type Layout,
  type Side,
} from '../../../codec/index.ts'
import { frameOf } from '../../document/examples.ts'
import { ownerRow } from './compact-rules.ts'
import { ALL_CLOSED, ALL_OPEN, ancestorKeys, UNTOUCHED, withOpen } from './expansion.ts'
import type { FlatTree } from './flat-tree.ts'
import { flattenLayout } from './flatten.ts'
import { rowName } from './row-labels.ts'

/** The frame of a populated message. */
function populated(name: string, side: Side, version: number): Layout {
  const api = getApi(name)!
  const body = sampleValue(getMessage(api[side]), version, 'populated')
  return decodeFrame(encodeFrame({ side, apiKey: api.apiKey, version, body }), { side, apiKey: api.apiKey, version })
}

function example(name: string, side: Side, version = getApi(name)!.versions.hi): Layout {
  const api = getApi(name)!
  return decodeFrame(frameOf('example', api, side, version), { side, apiKey: api.apiKey, version })
}

const COMPACT = { isCompact: true, tableWidth: 900 }
const BATCH = 'body.TopicData[0].PartitionData[0].Records.batch[0]'
const entries = (flat: FlatTree) => Array.from({ length: flat.length }, (_, entry) => entry)
const outline = (flat: FlatTree) =>
  flat.lines().map((entry) => ' '.repeat(flat.level(entry) - 1) + rowName(flat, entry))
function standsFor(flat: FlatTree, path: string) {
  const entry = flat.nearest(flat.locate(path)!)
  return entry < 0 ? undefined : flat.path(entry)
}

describe('every field', () => {
  it('lists every row of the tape in order', () => {
    const layout = populated('Produce', 'request', 9)
    const flat = flattenLayout(layout)
    expect(entries(flat).map((entry) => flat.row(entry))).toEqual(Array.from({ length: layout.rowCount }, (_, i) => i))
  })

  it('finds a hidden row at the nearest one above that is listed', () => {
    const layout = populated('Fetch', 'response', 12)
    const closed = flattenLayout(layout, { expansion: withOpen(ALL_OPEN, ['body.Responses'], false) })
    expect(standsFor(closed, 'body.Responses[0].Partitions[0].ErrorCode')).toBe('body.Responses')
    expect(closed.expanded(closed.find('body.Responses'))).toBe(false)
  })

  it('closes all but the root, and opens the way to one row', () => {
    const layout = populated('OffsetDelete', 'request', 0)
    expect(outline(flattenLayout(layout, { expansion: ALL_CLOSED }))).toEqual([
      'OffsetDeleteRequest',
      ' Frame',
      ' RequestHeader',
      ' OffsetDeleteRequest',
    ])
    const row = layout.row('body.Topics[0].Name')
    const flat = flattenLayout(layout, { expansion: withOpen(ALL_CLOSED, ancestorKeys(layout, row, false), true) })
    expect(flat.row(flat.entryOf(row))).toBe(row)
  })

  it('keeps an expansion that does not change', () => {
    expect(withOpen(ALL_OPEN, ['body'], true)).toBe(ALL_OPEN)
  })
})

describe('the compact tree', () => {
  it('shows the Produce example in 21 rows', () => {
    expect(outline(flattenLayout(example('Produce', 'request', 13), COMPACT))).toEqual([
      'Size and header',
      'TransactionalId',
      'Acks',
      'TimeoutMs',
      'TopicData',
      ' [0]',
      '  TopicId',
      '  PartitionData',
      '   [0]',
      '    Index',
      '    Records',
      '     RecordBatch[0]',
      '     Record[0]',
      '      timestampDelta',
      '      offsetDelta',
      '      key',
      '      value',
      '      headers',
      '     Record[1]',
      '     Record[2]',
      'tagged_fields',
    ])
  })

  it.each([
    ['body.TopicData.length', 'body.TopicData'],
    [`${BATCH}.records[0].keyLength`, `${BATCH}.records[0].key`],
    [`${BATCH}.records[0].length`, `${BATCH}.records[0]`],
    [`${BATCH}.records[0].attributes`, `${BATCH}.records[0]`],
    ['body.TopicData[0]._tags', 'body.TopicData[0]'],
    ['header', 'header'],
  ])('lets %s belong to %s', (path, owner) => {
    expect(standsFor(flattenLayout(example('Produce', 'request', 13), COMPACT), path)).toBe(owner)
  })

  it('lists absent tagged fields by their tags, among those that are sent', async () => {
    const layout = example('Fetch', 'request')
    const names = (flat: FlatTree) => outline(flat).slice(-2)
    const before = flattenLayout(layout, COMPACT)
    expect(names(before)).toEqual(['ClusterId', 'ReplicaState'])
    expect(before.absent(before.entryOfKey('body.ClusterId'))?.name).toBe('ClusterId')
    const bytes = await applyEdit(layout, { op: 'set', path: 'body.ClusterId', value: 'c' })
    const after = flattenLayout(layout.subject.read(bytes), COMPACT)
    expect(names(after)).toEqual(['ClusterId', 'ReplicaState'])
    expect(after.absent(after.find('body.ClusterId'))).toBeUndefined()
    expect(standsFor(after, 'body._tags[0].size')).toBe('body.ClusterId')
  })

  it('does not call a tagged field absent if the bytes end before the tags', () => {
    const layout = example('Fetch', 'request')
    const flat = flattenLayout(layout.subject.read(layout.bytes.subarray(0, 40)), COMPACT)
    expect(entries(flat).filter((entry) => flat.absent(entry))).toEqual([])
  })

  it('lists a pinned row although it is left out, or below a folded one', () => {
    const pinned = [`${BATCH}.crc`, `${BATCH}.records[2].valueLength`, 'body.TopicData.length']
    for (const expansion of [UNTOUCHED, ALL_CLOSED]) {
      const flat = flattenLayout(example('Produce', 'request', 13), { ...COMPACT, expansion, pinned })
      expect(pinned.map((path) => flat.path(flat.find(path)))).toEqual(pinned)
      expect(flat.find(`${BATCH}.magic`)).toBe(-1)
    }
  })

  it('makes a table of flat structs where it fits', () => {
    const layout = example('Metadata', 'response')
    const flat = flattenLayout(layout, COMPACT)
    const host = flat.find('body.Brokers[1].Host')
    expect(flat.isCell(host)).toBe(true)
    expect(flat.table(host)?.columns.map(({ name }) => name)).toEqual(['NodeId', 'Host', 'Port', 'Rack'])
    expect(standsFor(flat, 'body.Topics[0].Partitions[1].IsrNodes[0]')).toBe('body.Topics[0].Partitions[1].IsrNodes')
    const narrow = flattenLayout(layout, { isCompact: true, tableWidth: 300 })
    expect(entries(narrow).filter((entry) => narrow.table(entry))).toEqual([])
  })

  it('shows an element with an unknown tag as rows', async () => {
    const layout = example('Metadata', 'response')
    const bytes = await applyEdit(layout, { op: 'addTag', path: 'body.Brokers[1]', tag: 9, data: Uint8Array.of(1) })
    const flat = flattenLayout(layout.subject.read(bytes), COMPACT)
    expect([0, 1, 2].map((i) => flat.isCell(flat.find(`body.Brokers[${i}].Host`)))).toEqual([true, false, true])
    expect(flat.find('body.Brokers[1]._tags[0]')).toBeGreaterThan(0)
  })
})

describe.each([{ isCompact: false }, COMPACT])('for all APIs, with %j', (options) => {
  const layouts = listApis().flatMap(({ name }) => SIDES.map((side) => example(name, side)))

  it('each entry has a key of its own, is found again, and knows its position among its siblings', () => {
    for (const layout of layouts) {
      const flat = flattenLayout(layout, { ...options, expansion: ALL_OPEN })
      const all = entries(flat)
      expect(new Set(all.map((entry) => flat.key(entry))).size).toBe(flat.length)
      const found = (entry: number) =>
        flat.absent(entry) ? flat.entryOfKey(flat.key(entry)) : flat.entryOf(flat.row(entry))
      expect(all.map(found)).toEqual(all)
      const siblings = all.map((entry) => all.filter((other) => flat.parent(other) === flat.parent(entry)))
      expect(all.map((entry) => [flat.position(entry), flat.siblings(entry)])).toEqual(
        all.map((entry) => [siblings[entry]!.indexOf(entry) + 1, siblings[entry]!.length]),
      )
    }
  })

  it('each value can be revealed, also after Collapse all', () => {
    const missing: string[] = []
    for (const layout of layouts)
      for (let row = 1; row < layout.rowCount; row++) {
        if (!layout.isLeaf(row) || layout.shape(row).role !== 'field' || ownerRow(layout, row) !== row) continue
        const expansion = withOpen(ALL_CLOSED, ancestorKeys(layout, row, options.isCompact), true)
        if (flattenLayout(layout, { ...options, expansion }).entryOf(row) < 0) missing.push(layout.path(row))
      }
    expect(missing).toEqual([])
  })
})

it('lists decompressed records under their compressed rows, or beside them, and finds each again', async () => {
  const batch = {
    attributes: 1,
    records: [
      { key: null, value: null },
      { key: null, value: Uint8Array.of(1) },
    ],
  }
  const layout = decodeAs(await encodeRecords([batch, batch]), { format: 'recordset' })
  const hosts = [0, 1].map((i) => layout.row(`records.batch[${i}].compressedRecords`))
  const contents = new Map(
    await Promise.all(hosts.map(async (row) => [row, await openCompressed(layout, row)] as const)),
  )
  for (const isCompact of [false, true]) {
    const flat = flattenLayout(layout, { contents, isCompact })
    expect(flat.parent(flat.find('records.batch[1].records[1]'))).toBe(isCompact ? -1 : flat.entryOf(hosts[1]!))
    expect(entries(flat).map((entry) => flat.find(flat.path(entry)))).toEqual(entries(flat))
    expect(new Set(entries(flat).map((entry) => flat.key(entry))).size).toBe(flat.length)
  }
})

it('gives each stretch of bytes around batches a key of its own', async () => {
  const batch = await encodeRecords([{ records: [{ key: null, value: Uint8Array.of(1) }] }])
  const layout = decodeAs(Uint8Array.of(1, ...batch, 2, ...batch, 3), { format: 'reading:batches-within' })
  const flat = flattenLayout(layout, COMPACT)
  expect(new Set(entries(flat).map((entry) => flat.key(entry))).size).toBe(flat.length)
  const paths = ['undecoded', 'undecoded[1]', 'undecoded[2]']
  expect(paths.map((path) => layout.bytes[layout.start(layout.row(path))])).toEqual([1, 2, 3])
})
