/** Logs of real sizes: the commands and the page agree on their values and their strays. */
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { findFrames } from '../../codec/index.ts'
import { LITERALS, logOf, STRAYS } from '../../codec/testdata/paste/long-logs.ts'
import { runWith } from '../testing/fake-io.ts'
import { folderWith, REAL_FILES } from '../testing/temporary-folder.ts'

const LINES = 36_000
const valueOf = (i: number): string => `{"id": ${i}}`
const VALUES = [500, 12_500, 24_500, 35_990]
const RESPONSE = '0000000a00000007001b'

function special(i: number): string | false {
  const write = LITERALS[i < 20_000 ? 'Python' : 'a Buffer']!
  if (VALUES.includes(i)) return `cannot handle value=${write(Buffer.from(valueOf(i)))}`
  if (i === 30_000) return `response is invalid: ${RESPONSE}`
  return i % 3000 === 50 && STRAYS[i % 2000 === 50 ? 'a token' : 'a hash']!(i)
}

const LOG = logOf(LINES, special).join('\n')
const HEXES = VALUES.map((i) => Buffer.from(valueOf(i)).toString('hex')).toSpliced(3, 0, RESPONSE)
const hexesIn = (out: string): string[] =>
  out
    .trimEnd()
    .split('\n')
    .map((line) => (JSON.parse(line) as { hex: string }).hex)

describe('a log of 1.2 MB', () => {
  it.each(['decode', 'frames'])('gives its values and its response to %s, and names its strays', async (command) => {
    const { out, notes } = await runWith([command, '-f', 'jsonl'], LOG)
    expect(hexesIn(out)).toEqual(HEXES)
    expect(notes).toContain('Skipped: 35,983 lines have no frame.')
    expect(notes).toContain('strays in 12 lines, first in line 51.')
    expect(notes).toContain('decode its line alone')
    expect(out + notes).not.toContain(STRAYS['a token']!(50).slice(-30))
  })

  it('gives the same as a whole text', async () => {
    const { frames, input } = await findFrames(LOG)
    const hexes = []
    for await (const { bytes } of frames) hexes.push(Buffer.from(bytes).toString('hex'))
    expect([hexes, new Set(input.strays!.map(({ start }) => start)).size]).toEqual([HEXES, 12])
  })

  it('gives the same records after a second file, and names the file of its strays', async () => {
    const folder = folderWith({ 'a.log': logOf(3, () => false).join('\n'), 'b.log': LOG })
    const { out, notes } = await runWith(['records', join(folder, 'a.log'), join(folder, 'b.log')], '', REAL_FILES)
    expect(out.match(/(?<=value=).*/g)).toEqual(VALUES.map(valueOf))
    expect(notes).toMatch(/strays in 12 lines, first in line 51 of .*b\.log\./)
  })

  it('still counts a line with only a stray as a text line in JSON', async () => {
    const { coverage } = JSON.parse((await runWith(['summary', '-f', 'json'], LOG)).out) as { coverage: object }
    expect(coverage).toMatchObject({
      skipped: { 'text-line': LINES - HEXES.length },
      strays: { lines: 12, withoutFrame: 12, firstLine: 51 },
    })
  })

  it('reads a stray whose line is decoded alone', async () => {
    const { out } = await runWith(['decode', '-f', 'jsonl'], LOG.split('\n')[50])
    expect(hexesIn(out)).toEqual([Buffer.from(STRAYS['a token']!(50).split(' ')[2]!, 'base64').toString('hex')])
  })
})
