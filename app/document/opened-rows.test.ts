import { describe, expect, it } from 'vitest'
import { encodeRecords, sameSpec, utf8Encode, type Edit } from '../../codec/index.ts'
import type { ByteDocument } from './byte-document.ts'
import { createByteDocument } from './create-document.ts'
import { layoutShown, layoutWith } from './shown-bytes.ts'

const BATCH = 'records.batch[0]'
const VALUE = `${BATCH}.records[0].value`
const GZIP = 1

async function documentOf(attributes = GZIP): Promise<ByteDocument> {
  const value = utf8Encode('a value that is long enough to be compressed')
  const bytes = await encodeRecords([{ attributes, records: [{ key: null, value }] }])
  return createByteDocument({ id: 'one', bytes, spec: { format: 'recordset' } })
}

function compressedRow(document: ByteDocument): string {
  const { layout } = document.store.getState()
  for (let row = 0; row < layout.rowCount; row++) if (layout.shape(row).role === 'opaque') return layout.path(row)
  throw new Error('nothing is compressed')
}

const opened = (document: ByteDocument) => document.store.getState().opened

describe('a compressed row', () => {
  it('is open beside the bytes until it is closed', async () => {
    const document = await documentOf()
    const path = compressedRow(document)
    const opening = document.open(path)
    expect(opened(document)).toMatchObject([{ path, layout: null, opening: true, failed: null }])
    await opening
    expect(opened(document)).toMatchObject([{ path, opening: false, failed: null }])
    expect(opened(document)[0]!.layout!.row(VALUE)).toBeGreaterThan(0)
    document.close(path)
    expect(opened(document)).toEqual([])
  })

  it('shows an edit inside it when the edit has resolved', async () => {
    const document = await documentOf()
    await document.open(compressedRow(document))
    const edit: Edit = { op: 'set', path: VALUE, value: utf8Encode('new') }
    await document.edit(edit)
    const inner = opened(document)[0]!.layout!
    expect(inner.value(inner.row(VALUE))).toEqual(utf8Encode('new'))
  })

  it('is closed by an edit that leaves nothing compressed', async () => {
    const document = await documentOf()
    await document.open(compressedRow(document))
    await document.edit({ op: 'set', path: `${BATCH}.attributes`, value: 0 })
    expect(opened(document)).toEqual([])
  })

  it('stays closed when it is closed while it is being opened', async () => {
    const document = await documentOf()
    const path = compressedRow(document)
    const opening = document.open(path)
    document.close(path)
    await opening
    expect(opened(document)).toEqual([])
  })

  it('is opened again with another limit, as one row', async () => {
    const document = await documentOf()
    const path = compressedRow(document)
    await document.open(path, 10)
    const [first] = opened(document)
    expect(first!.layout!.problems).not.toEqual([])
    await document.open(path, 1000)
    expect(opened(document)).toMatchObject([{ path, limit: 1000 }])
    expect(opened(document)[0]!.layout!.problems).toEqual([])
  })

  it('opens by itself if it is small, but not after it was closed', async () => {
    const document = await documentOf()
    await document.openSmall()
    expect(opened(document)[0]!.layout!.row(VALUE)).toBeGreaterThan(0)
    document.close(compressedRow(document))
    await document.openSmall()
    expect(opened(document)).toEqual([])
  })

  it('does not open by itself if few bytes decompress to very many', async () => {
    const bytes = await encodeRecords([{ attributes: GZIP, records: [{ key: null, value: new Uint8Array(5 << 20) }] }])
    const document = createByteDocument({ id: 'one', bytes, spec: { format: 'recordset' } })
    await document.openSmall()
    expect(opened(document)).toEqual([])
  })

  it('does not open if the bytes are not compressed', async () => {
    const document = await documentOf(0)
    await document.open(VALUE)
    expect(opened(document)).toEqual([])
  })
})

describe('what is drawn', () => {
  it('is the content of the opened row, or the bytes of the document', async () => {
    const document = await documentOf()
    const path = compressedRow(document)
    const { layout } = document.store.getState()
    expect(layoutShown(document.store.getState(), path)).toBe(layout)
    await document.open(path)
    const state = document.store.getState()
    const inner = state.opened[0]!.layout
    expect(layoutShown(state, path)).toBe(inner)
    expect(layoutShown(state, undefined)).toBe(layout)
    expect(layoutWith(state, VALUE)).toBe(inner)
    expect(layoutWith(state, `${BATCH}.attributes`)).toBe(layout)
    expect(layoutWith(state, 'nothing')).toBe(layout)
  })
})

it('two ways to read bytes are the same only where all of them are', () => {
  const spec = { format: 'body', side: 'request', apiKey: 1, version: 2, headerVersion: 1 } as const
  expect(sameSpec(spec, { ...spec })).toBe(true)
  const others = [
    { format: 'recordset' },
    { side: 'response' },
    { apiKey: 2 },
    { version: 3 },
    { headerVersion: 2 },
  ] as const
  for (const other of others) expect(sameSpec(spec, { ...spec, ...other })).toBe(false)
})
