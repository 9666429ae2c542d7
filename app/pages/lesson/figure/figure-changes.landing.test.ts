/** Types into every field of every figure, and compares the answer with the bytes. */
import { describe, expect, it } from 'vitest'
import { hexEncode, type Layout, utf8Encode, type Value } from '../../../../codec/index.ts'
import { numberWord } from '../../../text/fill-text.ts'
import { describeCell } from '../../../viewer/fields/describe-cell.ts'
import type { Line } from '../../../viewer/fields/field-lines.ts'
import { FIGURES } from '../chapters.ts'
import { describeChanges } from './describe-changes.ts'
import { findChanges } from './figure-changes.ts'
import { createFigureDocuments } from './figure-documents.ts'
import { cellBytes, figureLines } from './figure-lines.ts'
import { type Figure, fullPath } from './figure.ts'
import { computeFrames } from './preset-frames.ts'

const TEXTS = ['', 'x', 'pings', 'naïve 🙂', '{"a":[1,2]}', 'a'.repeat(200)]
const NUMBERS = [0, 1, 7, -1]

async function openFigure(figure: Figure) {
  const documents = await createFigureDocuments(figure, await computeFrames(figure))
  const { rows, store } = documents
  const readLines = (states = store.getState()) => rows.map((row, i) => figureLines(row, states[i]!))
  const start = readLines()
  return {
    ...documents,
    start,
    readLines,
    answer: () => describeChanges(findChanges(rows, store.getState(), start), figure.presets[0]!.label),
  }
}

function valuesFor(layout: Layout, row: number): Value[] {
  const value = layout.value(row)
  if (typeof value === 'boolean') return [!value]
  if (typeof value === 'number') return NUMBERS
  if (typeof value === 'bigint') return NUMBERS.map(BigInt)
  return [...(typeof value === 'string' ? TEXTS : TEXTS.map((text) => utf8Encode(text))), null]
}

const shownHex = (rows: readonly Line[][]): string =>
  rows
    .flat()
    .flatMap((line) => line.rows.map((row) => hexEncode(cellBytes(line, row))))
    .join('')

/** The answer gives the size of the typed content, with the length that stands before it in the bytes. */
function expectLengthOf(content: Uint8Array, answer: string, lines: readonly Line[]): void {
  const hex = lines.map(({ layout }) => hexEncode(layout.bytes, ' ')).join()
  const stated = [...answer.matchAll(/holds (\d+) bytes?, so its length is written as `(.+?)`/g)]
  const isRight = ([, size, length]: RegExpExecArray): boolean =>
    Number(size) === content.length && hex.includes(`${length!} ${hexEncode(content, ' ')}`.trim())
  expect(stated.some(isRight), answer).toBe(true)
}

describe.each(FIGURES.filter(({ isReadOnly }) => !isReadOnly))('the figure $id', (figure) => {
  it.each(figure.presets)('answers any value that is typed after $label, until undo', async (preset) => {
    const { rows, store, choosePreset, findPreset, readLines, start, answer } = await openFigure(figure)
    const presetIndex = figure.presets.indexOf(preset)
    choosePreset(presetIndex)
    const cells = readLines().flatMap((lines, index) =>
      lines.flatMap((line) => line.rows.map((row) => ({ ...describeCell(line, row), index }))),
    )
    for (const { index, layout, row, path } of cells.filter(({ kind }) => kind !== null))
      for (const value of valuesFor(layout, row)) {
        const { document } = rows[index]!
        const before = document.source().bytes
        await document.edit({ op: 'set', path, value })
        if (document.source().bytes === before) continue
        const text = answer()
        expect(text).not.toMatch(/undefined|NaN|``/)
        expect(text.endsWith('none of these fields changed.'), text).toBe(shownHex(readLines()) === shownHex(start))
        const content = typeof value === 'string' ? utf8Encode(value) : value
        if (content instanceof Uint8Array) expectLengthOf(content, text, readLines()[index]!)
        document.undo()
        await expect.poll(() => findPreset(store.getState()), { interval: 1 }).toBe(presetIndex)
      }
  })
})

async function answerAfter(id: string, path: string, value: Value): Promise<string> {
  const { rows, answer } = await openFigure(FIGURES.find((figure) => figure.id === id)!)
  await rows[0]!.document.edit({ op: 'set', path: fullPath(rows[0]!, path), value })
  return answer()
}

it.each([
  ['pings', 7, '5 bytes, so its length is written as `0a`'],
  ['pong', 2, '4 bytes, so its length is written as `08`'],
  ['!', 7, '1 byte, so its length is written as `02`'],
  ['', 7, '0 bytes, so its length is written as `00`'],
  ['pié', 2, '4 bytes, so its length is written as `08`'],
  ['{"a":1}', 7, '7 bytes, so its length is written as `0e`'],
])('counts the fields that “%s” changes in place of “ping”', async (typed, count, size) => {
  const answer = await answerAfter('ping', '~.records[0].value', utf8Encode(typed))
  expect(answer).toContain(`Compared with “ping”, ${numberWord(count)} of these fields changed: `)
  expect(answer).toContain(`. The field value holds ${size}: inside a record, [zigzag`)
})

it.each<[string, string, Value, string]>([
  ['base-offset', '~.baseOffset', 77n, 'Compared with “As sent”, one of these fields changed: baseOffset.'],
  ['protocol-type', 'body.ProtocolType', 'mine', 'Seven fields have become one, Assignment.'],
  ['protocol-type', 'body.ProtocolType', 'mine', 'Assignment holds 27 bytes, so its length is written as `1c`.'],
  [
    'protocol-type',
    'body.ProtocolType',
    'connect',
    'one of these fields changed: ProtocolType. The figure now has Error',
  ],
  ['stream', '~.records[19].value', utf8Encode('pong'), 'The stream now has 84 bytes.'],
  ['tag-default', 'body.ClusterId', null, 'The figure no longer has tag, size and ClusterId.'],
  ['ping', '~.records[0].value', null, 'value is null, which is written as `01`.'],
])('answers the question of %s after another %s', async (id, path, value, sentence) => {
  expect(await answerAfter(id, path, value)).toContain(sentence)
})
