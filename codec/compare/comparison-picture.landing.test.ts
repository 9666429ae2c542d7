import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { openAllCompressed } from '../frame/open-compressed.ts'
import { decodeAs, encodeFrame, encodeRecords, exampleFrame, getApi, type Picture, utf8Encode } from '../index.ts'
import { PICTURE_LOOKS } from '../output/picture/frame-picture.ts'
import { pictureToSvg } from '../output/picture/to-svg.ts'
import { exampleFrames } from '../testdata/diagnosis-trials.ts'
import { listPictureFaults, listTexts } from '../testdata/picture-faults.ts'
import { alterBroker, findLeak, withRecords } from '../testdata/planted-secrets.ts'
import { sweep } from '../testdata/levels.ts'
import { compareOpened } from './compare.ts'
import { type ComparedFrame, comparisonPicture } from './comparison-picture.ts'

function frameOf(bytes: Uint8Array, known: Partial<ComparedFrame['spec']> = {}): ComparedFrame {
  const spec = { format: 'size+header+body', side: 'request', ...known } as const
  return { spec, layouts: [decodeAs(bytes, spec)] }
}

const listMarked = (picture: Picture): string[] =>
  picture.shapes.flatMap((shape) => ('text' in shape && shape.isBold && /^[≠+−≈?]/.test(shape.text) ? shape.text : []))

const METADATA = { side: 'response', apiKey: 3, version: 12 } as const
function metadata(count: number, leaderOf: (partition: number) => number): ComparedFrame {
  const partitions = Array.from({ length: count }, (_, i) => ({ partitionIndex: i, leaderId: leaderOf(i) }))
  return frameOf(encodeFrame({ ...METADATA, body: { topics: [{ name: 'orders', partitions }] } }), METADATA)
}

describe.each(PICTURE_LOOKS)('a picture of both frames as %s', (look) => {
  it.each([1, 3, 500])('marks the one field that differs in the last of %i elements', (count) => {
    const [a, b] = [metadata(count, () => 1), metadata(count, (i) => (i === count - 1 ? 2 : 1))]
    for (const slide of [false, true]) {
      const picture = comparisonPicture(a, b, { look, slide })
      expect(listMarked(picture)).toEqual(['≠ LeaderId', '≠ LeaderId'])
      expect(listTexts(picture)).toContain('≠ 1 changed')
    }
  })

  it('marks the elements that it leaves out, if they differ', () => {
    const picture = comparisonPicture(
      metadata(500, () => 1),
      metadata(500, () => 2),
      { look },
    )
    expect(listMarked(picture).filter((name) => name === '≠ 492 more elements')).toHaveLength(2)
    expect(listTexts(picture)).toContain('≠ 500 changed')
  })

  it('has a mark exactly if any two frames differ, and keeps its texts apart', async () => {
    const frames = exampleFrames()
    await fc.assert(
      fc.property(fc.nat(frames.length - 1), fc.nat(3), fc.nat(3), (first, step, cut) => {
        const [left, right] = [frames[first]!, frames[(first + step) % frames.length]!]
        const a = frameOf(left.bytes, left.known)
        const b = frameOf(right.bytes.subarray(0, right.bytes.length - cut), right.known)
        const picture = comparisonPicture(a, b, { look, brackets: true })
        const differs = compareOpened(a.layouts, b.layouts).differences.some(({ incidental }) => !incidental)
        expect(listMarked(picture).length > 0).toBe(differs)
        const shapes = picture.shapes.filter((shape) => !('textLength' in shape))
        expect(listPictureFaults({ ...picture, shapes })).toEqual([])
      }),
      { numRuns: sweep(400) },
    )
  })
})

it('draws only the first bytes of what it leaves out', () => {
  const draw = (count: number): Picture =>
    comparisonPicture(
      metadata(count, () => 1),
      metadata(count, (i) => (i === count - 1 ? 2 : 1)),
    )
  expect(listTexts(draw(6))).toContain('2 more elements')
  expect(draw(100).height).toBe(draw(6).height)
  expect(listTexts(draw(100)).filter((text) => /^(?:\w\w ){3} …$/.test(text))).toHaveLength(2)
})

it('marks what a version adds and removes, each on its side', () => {
  const fetch = (version: number): ComparedFrame =>
    frameOf(exampleFrame(getApi('Fetch')!, 'request', version), { apiKey: 1, version })
  const texts = listTexts(comparisonPicture(fetch(11), fetch(13)))
  const second = texts.findIndex((text) => text.startsWith('B: Fetch v13 request'))
  expect(texts.slice(0, second)).toContain('− Topic')
  expect(texts.slice(second)).toContain('+ TopicId')
  expect(texts).toContain('(≠) size')
})

it('draws a compressed batch that differs decompressed too', async () => {
  const produce = async (last: string): Promise<ComparedFrame> => {
    const records = Array.from({ length: 50 }, (_, i) => ({ key: null, value: utf8Encode(i === 49 ? last : 'same') }))
    const { spec, layouts } = frameOf(withRecords('Produce', await encodeRecords([{ attributes: 1, records }]))[0]!)
    return { spec, layouts: await openAllCompressed(layouts[0]!) }
  }
  const texts = listTexts(comparisonPicture(await produce('tea'), await produce('')))
  expect(texts).toEqual(expect.arrayContaining(['A: RecordBatch[0], decompressed', '"tea"']))
  expect(texts.filter((text) => text === '≠ value')).toHaveLength(2)
})

it('masks secrets, and leaves blanks', () => {
  const secrets = ['GjQxWzXvZwJgQqWxXzZj', 'ZjXzWxQqJgZwXvWzQxGj']
  const [a, b] = secrets.map((secret) => frameOf(alterBroker('ssl.key.password', secret)[0]!))
  for (const secret of secrets) expect(findLeak(pictureToSvg(comparisonPicture(a!, b!)), secret)).toBeUndefined()
  const sheet = pictureToSvg(comparisonPicture(a!, b!, { blank: ['names', 'values'], slide: true }))
  expect(sheet).not.toMatch(/AlterConfigs|Resource|ssl/)
  expect(sheet).toContain('>≠<')
})
