import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  decodeAs,
  decodeFrame,
  encodeFrame,
  encodeRecords,
  type FrameSpec,
  getApi,
  type Layout,
  readAs,
  utf8Encode,
} from '../../index.ts'
import { exampleFrames, recordedFrames, type SoundFrame } from '../../testdata/diagnosis-trials.ts'
import { example, layOut } from '../../testdata/example-messages.ts'
import { listPictureFaults, listTexts } from '../../testdata/picture-faults.ts'
import { findLeak, MESSAGE_KINDS, withRecords } from '../../testdata/planted-secrets.ts'
import { sweep } from '../../testdata/levels.ts'
import { framePicture, PICTURE_LOOKS, type PictureOptions } from './frame-picture.ts'
import { type Blank, BLANKS, type Picture } from './shapes.ts'
import { shownParts } from './shown-parts.ts'
import { pictureToSvg } from './to-svg.ts'
import { sheetCaption, suggestPart } from './worksheet.ts'

const PRODUCE = { side: 'request', apiKey: 0, version: 13 } as const
const records = (count: number) =>
  Array.from({ length: count }, (_, i) => ({ key: Uint8Array.of(0xfe, i), value: utf8Encode(`{"item":${i}}`) }))
const produce = async (count: number, attributes: number): Promise<SoundFrame> => ({
  bytes: withRecords('Produce', await encodeRecords([{ attributes, records: records(count) }]))[0]!,
  known: PRODUCE,
})
const WITH_RECORDS = await Promise.all([1, 3, 500].flatMap((count) => [produce(count, 0), produce(count, 1)]))

interface Sheet {
  readonly spec: FrameSpec
  readonly layout: Layout
  readonly part: { readonly start: number; readonly end: number; readonly name: string } | undefined
  readonly options: PictureOptions
}

/** A whole or truncated frame, or one of its rows. */
const anySheet: fc.Arbitrary<Sheet> = fc
  .record({
    frame: fc.oneof(...[exampleFrames(), recordedFrames(), WITH_RECORDS].map((all) => fc.constantFrom(...all))),
    cut: fc.oneof(fc.constant(0), fc.nat(40)),
    pick: fc.option(fc.nat(), { freq: 2 }),
    options: fc.record({
      look: fc.constantFrom(...PICTURE_LOOKS),
      slide: fc.boolean(),
      legend: fc.boolean(),
      brackets: fc.boolean(),
    }),
  })
  .map(({ frame: { bytes, known }, cut, pick, options }) => {
    const spec = { format: 'size+header+body', ...known } as const
    const layout = decodeAs(bytes.subarray(0, Math.max(8, bytes.length - cut)), spec)
    const row = (pick ?? 0) % layout.rowCount
    const own = { start: layout.start(row), end: layout.end(row), name: layout.name(row) }
    return { spec, layout, part: row > 0 && own.start < own.end ? own : undefined, options }
  })

const anyBlanks = fc.subarray([...BLANKS], { minLength: 1 })

const optionsOf = ({ spec, layout, part, options }: Sheet, blank: readonly Blank[]): PictureOptions => ({
  ...options,
  ...(part && { range: part }),
  blank,
  caption: sheetCaption(blank, spec, layout, part),
})
const draw = (sheet: Sheet, blank: readonly Blank[]): Picture => framePicture(sheet.layout, optionsOf(sheet, blank))
const fieldsOf = ({ layout, part }: Sheet) =>
  shownParts(layout, part ?? { start: 0, end: layout.bytes.length }, false).filter(({ isSummary }) => !isSummary)
const law = (check: (sheet: Sheet, blank: Blank[]) => void) =>
  fc.assert(fc.property(anySheet, anyBlanks, check), { numRuns: sweep(1600, { quick: 25 }) })

it.each([
  [Uint8Array.of(0, 1, 0xfe, 0xff), /^3 of 4 bytes$/],
  [utf8Encode('a: be me'), /^7 of 8 bytes: "a: be m"/],
])('shows the start of a truncated value on a sheet without bytes only if it is text', (assignment, value) => {
  const spec = { format: 'size+header+body', side: 'response', apiKey: 14, version: 3 } as const
  const layout = decodeAs(encodeFrame({ ...spec, body: { assignment } }).subarray(0, -1), spec)
  const picture = framePicture(layout, { look: 'fields', blank: ['bytes'] })
  expect(listTexts(picture)).toContainEqual(expect.stringMatching(value))
})

describe('a worksheet of any frame', () => {
  it('has no name that is blank, outside the strings that the frame holds', () =>
    law((sheet, blank) => {
      const picture = draw(sheet, [...blank, 'names'])
      const shown = [picture.title, ...listTexts(picture)].map((text) => text.replace(/["[{].*/, ''))
      const words = new Set(shown.join(' ').toLowerCase().split(/\W+/))
      const names = fieldsOf(sheet).map(({ name }) => name.replace(/\[.*/, '').toLowerCase())
      expect(names.filter((name) => words.has(name))).toEqual([])
    }))

  it('has only names, labels and bytes if its values are blank', () =>
    law((sheet, blank) => {
      const picture = draw({ ...sheet, options: { ...sheet.options, brackets: false } }, [...blank, 'values'])
      const fields = fieldsOf(sheet)
      const values = new Set(fields.map(({ value }) => value).filter((value) => !value.includes('•')))
      const prose = picture.shapes.flatMap((shape) => ('text' in shape && shape.font === 'sans' ? shape.text : []))
      expect(prose.filter((text) => values.has(text))).toEqual([])
      expect(prose.join('\n')).not.toMatch(/\d (?:bytes?|more)\b|"/)
      if (fields.some(({ path }) => path.startsWith('header.api'))) expect(picture.title).not.toMatch(/ v\d/)
      expect(picture.sheet!.givenAway).toBeUndefined()
    }))

  it('has no hex if its bytes are blank', () =>
    law((sheet, blank) => {
      const picture = draw(sheet, [...blank, 'bytes'])
      const bytes = picture.shapes.filter((shape) => 'text' in shape && shape.font === 'mono' && shape.y > 0)
      const digits = listTexts({ ...picture, shapes: bytes }).filter(
        (text) => !/^(?:\*\*| *… *|… [\d,]+ bytes …|[1-3]?\d)$/.test(text),
      )
      expect(digits).toEqual([])
      const values = listTexts(picture).filter((text) => !/^(?:part of )?["[{]/.test(text))
      expect(values.join('\n')).not.toMatch(/0x[\da-f]{8}|\b[\da-f]{2} [\da-f]{2}\b(?!:)|stored as -?\d/)
    }))

  it('keeps its texts apart, and inside its edges', () =>
    law((sheet, blank) => {
      const picture = draw({ ...sheet, options: { ...sheet.options, slide: false } }, blank)
      // A run of bytes has a width of its own, which the check does not know.
      const shapes = picture.shapes.filter((shape) => !('textLength' in shape))
      expect(listPictureFaults({ ...picture, shapes })).toEqual([])
    }))

  it('fits on a page, or has a part that does', () =>
    law((any, blank) => {
      const sheet = { ...any, options: { ...any.options, slide: false } }
      if (draw(sheet, blank).sheet!.fitsPage) return
      const { layout } = sheet
      const row = layout.row(suggestPart(layout, optionsOf(sheet, blank))!.path)
      const part = { start: layout.start(row), end: layout.end(row), name: layout.name(row) }
      expect(draw({ ...sheet, part }, blank).sheet!.fitsPage).toBe(true)
    }))
})

describe.each(PICTURE_LOOKS)('a worksheet of %s', { tags: 'landing' }, (look) => {
  const svgOf = (layout: Layout, blank: readonly Blank[]): string =>
    pictureToSvg(framePicture(layout, { look, blank, brackets: true, legend: true }))

  it('is the same file for other values of the same size', () => {
    const heartbeat = (groupId: string, generationId: number): Layout =>
      layOut(getApi('Heartbeat')!, 'request', 4, { groupId, generationId, memberId: '' })
    const [narrow, wide] = [heartbeat('iiiiiiii', 1), heartbeat('WWWWWWWW', -2_000_000_000)]
    expect(svgOf(narrow, ['values', 'bytes'])).toBe(svgOf(wide, ['values', 'bytes']))
    const withoutBytes = (layout: Layout): string => svgOf(layout, ['values']).replaceAll(/>[\da-f ]+</g, '')
    expect(withoutBytes(narrow)).toBe(withoutBytes(wide))
  })

  it('is the same file for other names', () => {
    const response = (name: string, version: number): Layout => layOut(getApi(name)!, 'response', version, {})
    const [heartbeat, leave] = [response('Heartbeat', 1), response('LeaveGroup', 1)]
    expect(svgOf(heartbeat, ['names'])).toBe(svgOf(leave, ['names']))
    const widths = framePicture(example(getApi('Heartbeat')!, 'response', 4, 1), { blank: ['names'] }).shapes.flatMap(
      (shape) => ('text' in shape || shape.height > 1 ? [] : shape.width),
    )
    expect(new Set(widths).size).toBe(1)
  })

  it('does not tell the length of a long array', () => {
    const svg = svgOf(example(getApi('DeleteGroups')!, 'request', 2, 500), ['values'])
    expect(svg).toContain('>more<')
    expect(svg).not.toMatch(/>[^<]*(?:497|500)/)
  })

  it('has no member of a JSON value whose names are blank', async () => {
    const bytes = await encodeRecords([{ records: records(1) }])
    const layout = readAs(decodeAs(bytes, { format: 'recordset' }), 'records.batch[0].records[0].value', 'json-members')
    expect(listTexts(framePicture(layout, { look }))).toContain('item')
    expect(svgOf(layout, ['names'])).not.toContain('item')
  })

  it.each(Object.entries(MESSAGE_KINDS))('masks the secret of a %s', (_, plant) => {
    const secret = 'GjQxWzXvZwJgQqWxXzZj'
    const layout = decodeFrame(plant(secret).frames[0]!, { side: 'request' })
    for (const kind of BLANKS) {
      expect(svgOf(layout, [kind])).toContain('**')
      expect(findLeak(svgOf(layout, [kind]), secret)).toBeUndefined()
    }
  })
})

it('gives a checksum and binary data in decimal if their bytes are blank', { tags: 'landing' }, async () => {
  const layout = decodeAs(await encodeRecords([{ records: records(1) }]), { format: 'recordset' })
  const texts = listTexts(framePicture(layout, { blank: ['bytes'] }))
  expect(texts).toContain('[254, 0]')
  expect(texts).toContainEqual(
    expect.stringContaining(JSON.stringify(layout.value(layout.row('records.batch[0].crc')))),
  )
})

it.each(PICTURE_LOOKS)('has the instruction above the %s', { tags: 'landing' }, (look) => {
  const layout = decodeAs(WITH_RECORDS[0]!.bytes, { format: 'size+header+body', ...PRODUCE })
  const { shapes } = framePicture(layout, { look, brackets: true, transparent: true, blank: ['names', 'values'] })
  const top = shapes.toSorted((a, b) => a.y - b.y)[0]!
  expect('text' in top && top.text).toMatch(/^Upper line/)
})
