/** Compares what the lessons say with the recorded bytes, and runs their calculations. */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { decodeAs, FrameList, getApi, readConversation, type Layout } from '../../../codec/index.ts'
import { HAS_SH } from '../../../codec/testdata/shell.ts'
import { NO_FORMATS } from '../../document/source.ts'
import { isWholeFrame } from '../../features/share/open-exchange.ts'
import { unitsOfKind } from '../../text/course.ts'
import { chapterFrame, CHAPTERS } from './chapters.ts'
import { fillText } from '../../text/fill-text.ts'
import { splitIntoPassages } from './frame-text.tsx'
import { recordedExchanges, type RecordedFrame, recordingOf } from './recording.ts'
import { CONNECTION_TEXT } from './connection-text.ts'
import { EXPLAINED_FRAMES } from './testing/explained-frames.ts'

const exchanges = recordedExchanges('ping')
const HAS_PYTHON = spawnSync('python3', ['--version']).status === 0
const HAS_BASH = HAS_SH && spawnSync('bash', ['--version']).status === 0
const layoutOf = ({ bytes, spec }: RecordedFrame): Layout => decodeAs(bytes, spec)

let folder = ''
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'lesson-'))
})
afterAll(() => rmSync(folder, { recursive: true }))

describe.each(EXPLAINED_FRAMES)('$name', ({ frame, passages }) => {
  it('is a frame without problems', () => {
    expect(layoutOf(frame).problems).toEqual([])
  })

  it('has a passage for each byte, and a value for each placeholder', () => {
    const layout = layoutOf(frame)
    expect(layout.start(layout.row(passages[0]!.from))).toBe(0)
    for (const parts of splitIntoPassages(layout, passages)) expect(parts).not.toHaveLength(0)
    for (const { text } of passages) expect(fillText(text, layout)).not.toMatch(/[{}]|undefined/)
  })

  for (const { calculation } of passages)
    if (calculation)
      it.skipIf(!HAS_BASH || (calculation.command.startsWith('python3') && !HAS_PYTHON))(
        `prints what the text says: ${calculation.title}`,
        () => {
          writeFileSync(join(folder, 'FILE'), frame.bytes)
          const layout = layoutOf(frame)
          const printed = execFileSync('bash', ['-c', fillText(calculation.command, layout)], {
            cwd: folder,
            encoding: 'utf8',
          })
          expect(printed.trim()).toBe(fillText(calculation.result, layout))
        },
      )
})

it('covers the whole conversation, and takes all values from it', () => {
  expect(CONNECTION_TEXT).toHaveLength(exchanges.length)
  for (const [i, { requestSummary, responseSummary, request, response }] of CONNECTION_TEXT.entries()) {
    expect(fillText(requestSummary, layoutOf(exchanges[i]!.request))).not.toContain('{')
    expect(fillText(responseSummary, layoutOf(exchanges[i]!.response))).not.toContain('{')
    for (const text of [requestSummary, responseSummary, ...[...request, ...response].map((passage) => passage.text)])
      expect(text.replaceAll(/\{[^}]*\}/g, '')).not.toMatch(/\d|ping|letters/)
  }
})

it('has a chapter for each entry of the list, with APIs that exist', () => {
  const units = unitsOfKind('chapter')
  expect(CHAPTERS.map(({ id }) => id).sort()).toEqual(units.map(({ id }) => id).sort())
  for (const api of units.flatMap(({ apis }) => apis!)) expect(getApi(api)?.name).toBe(api)
})

it('has frames that open on the page of their API', () => {
  for (const { request, response } of [...exchanges, ...CHAPTERS.map((chapter) => chapterFrame(chapter).opened)]) {
    for (const frame of [request, response])
      expect(isWholeFrame({ ...frame, formats: NO_FORMATS }), frame.api).toBe(true)
    expect(fillText('{header.correlationId}', layoutOf(response))).toBe(
      fillText('{header.correlationId}', layoutOf(request)),
    )
  }
})

it('has recordings that open as conversations', async () => {
  const names = new Set(['ping', ...CHAPTERS.map(({ exchange }) => recordingOf(exchange))])
  for (const name of names) {
    const list = new FrameList()
    const chunks = (async function* () {
      yield await readFile(`public/captures/${name}.pcap`)
    })()
    await readConversation({ name, chunks }, list)
    expect(list.length, name).toBe(recordedExchanges(name).length * 2)
  }
})
