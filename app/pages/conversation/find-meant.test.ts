import { expect, it } from 'vitest'
import { exampleFrame, type FrameSpec, getApi, hexDecode, labelValue, spliced } from '../../../codec/index.ts'
import { sweep } from '../../../codec/testdata/levels.ts'
import { layoutOf, NO_FORMATS } from '../../document/source.ts'
import { judge } from '../../viewer/diagnosis/verdict.ts'
import { runsOfRows } from '../../viewer/grid/runs.ts'
import { countShares } from '../../viewer/grid/segments.ts'
import { ALL_OPEN } from '../../viewer/tree/expansion.ts'
import { flattenLayout } from '../../viewer/tree/flatten.ts'
import { diagnoseFrame } from '../../workers/engine.ts'
import { findMeant } from './find-meant.ts'
import { withOwnSecrets } from '../../../codec/testdata/planted-secrets.ts'

const REQUEST: FrameSpec = { format: 'size+header+body', side: 'request' }

function meantOf(bytes: Uint8Array, spec = REQUEST, secretsShown = false) {
  const state = { bytes, spec, layout: layoutOf({ bytes, spec, formats: NO_FORMATS }), opened: [] }
  return findMeant(state, judge(state, { diagnosis: diagnoseFrame(bytes, spec) }), secretsShown)
}

it('gives a missing byte a row without bytes, and keeps the offsets and the size as pasted', () => {
  const topics = `03${'00'.repeat(16)}076f726465727300${'00'.repeat(16)}097061796d656e747300`
  const { meant, mistakes } = meantOf(hexDecode(`0000004a0003000c00000007000673686f702d31${topics}010000`)!)!
  const node = (path: string) => meant.node(meant.row(path))
  expect(mistakes.map(({ number, path }) => [number, node(path).start, node(path).end])).toEqual([
    [1, 0, 4],
    [2, 20, 20],
  ])
  expect(mistakes[0]!.remedy).toContain('71')
  expect(node('size').value).toBe(74)
  expect(node('body.Topics[0].Name')).toMatchObject({ start: 0x25, end: 0x2c, value: 'orders' })
})

it('gives a surplus byte a row of its own', () => {
  const bytes = hexDecode('000000140000000700000002001200000004000000000000')!
  const { meant, mistakes } = meantOf(bytes, { ...REQUEST, side: 'response', apiKey: 18, version: 3 })!
  expect(meant.node(meant.row(mistakes[0]!.path))).toMatchObject({ start: 8, end: 9 })
  expect(meant.node(meant.row('body.ErrorCode'))).toMatchObject({ start: 9, end: 11, value: 0 })
})

it('does not unmask what a malformed frame hides, until secrets are shown', () => {
  const bytes = withOwnSecrets(exampleFrame(getApi('SaslAuthenticate')!, 'request', 2))
  bytes[3] = bytes.length
  expect(meantOf(bytes)).toBeUndefined()
  expect(meantOf(bytes, REQUEST, true)!.mistakes.map(({ path }) => path)).toEqual(['size'])
})

it.each(
  sweep<[string, number]>([
    ['Metadata', 12],
    ['Produce', 9],
    ['CreateTopics', 4],
  ]),
)(
  'covers every byte once and can be drawn, whichever byte of %s v%i is lost or added',
  { tags: 'landing' },
  (name, version) => {
    const right = exampleFrame(getApi(name)!, 'request', version)
    let count = 0
    for (let at = 12; at < Math.min(right.length, 72); at++)
      for (const change of [
        { start: at, end: at + 1, bytes: new Uint8Array(0) },
        { start: at, end: at, bytes: Uint8Array.of(0) },
      ]) {
        const bytes = spliced(right, [change])
        new DataView(bytes.buffer, bytes.byteOffset).setInt32(0, bytes.length - 4)
        const { meant, mistakes = [] } = meantOf(bytes) ?? {}
        if (!meant) continue
        count++
        let end = 0
        for (let row = 0; row < meant.rowCount; row++) {
          labelValue(meant, row, false)
          if (!meant.isLeaf(row)) continue
          expect([meant.start(row), meant.end(row) >= end]).toEqual([end, true])
          end = meant.end(row)
        }
        expect(end).toBe(bytes.length)
        expect(
          runsOfRows(meant, 16, 0, 99)
            .flat()
            .reduce((sum, run) => sum + run.end - run.start, 0),
        ).toBe(end)
        expect(countShares(meant).reduce((sum, { size }) => sum + size, 0)).toBe(end)
        const pinned = mistakes.map(({ path }) => path)
        const flat = flattenLayout(meant, {
          isCompact: true,
          expansion: ALL_OPEN,
          contents: new Map(),
          tableWidth: 900,
          pinned,
        })
        for (const path of pinned) expect(flat.find(path), `${path} after a change at ${at}`).toBeGreaterThanOrEqual(0)
      }
    expect(count).toBeGreaterThan(3)
  },
)
