/** Where an input leaves more than one reading, the output says so, and only there. */
import { describe, expect, it } from 'vitest'
import { runWith } from '../testing/fake-io.ts'

describe('a finding for malformed frames', () => {
  const LONG_GROUP_ID = '0000001e000c000000000001000163000967726f75700000000100066d656d626572'
  const LONG_MEMBER_ID = '0000001e000c000000000003000163000567726f75700000000100096d656d626572'

  it.each([1, 3, 500])('says of which frame its cause is, among %i', async (count) => {
    const lines = [LONG_GROUP_ID, ...Array<string>(count - 1).fill(LONG_MEMBER_ID)]
    const { out } = await runWith(['summary', '-f', 'json'], lines.join('\n'))
    const { findings } = JSON.parse(out) as { findings: { count: number; message: string }[] }
    expect(findings).not.toEqual([])
    for (const { count: frames, message } of findings)
      expect(message.includes('describes the first such frame'), message).toBe(frames > 1)
  })
})

describe('strace without -yy', () => {
  const escape = (hex: string): string => hex.replaceAll(/../g, String.raw`\x$&`)
  const write = (pid: number): string => `${pid} write(5, "${escape('0000000b0012000000000001000161')}", 15) = 15`
  const read = (pid: number): string => `${pid} read(5, "${escape('0000000a00000001000000000000')}", 14) = 14`

  it.each([
    ['a thread reads while two processes wait', [write(101), write(201), read(102)], true],
    ['a thread reads while one process waits', [write(101), read(102)], false],
    ['each process reads its own response', [write(101), write(201), read(101), read(201)], false],
  ])('calls the pairing a guess or not if %s', async (_, lines, isGuess) => {
    for (const command of ['frames', 'decode']) {
      const { out, notes } = await runWith([command], lines.join('\n'))
      expect(out).toContain('ApiVersions')
      expect(notes.replaceAll('\n', ' ').includes('pairing of their frames is a guess'), command).toBe(isGuess)
    }
  })
})

it.each([
  ['err:failed,cause:timeout', true],
  ['traceparent:00-ab', false],
  ['NO_HEADERS', false],
])('says whether it has split the console consumer’s headers %s', async (headers, isSplit) => {
  const { out, notes } = await runWith(['records'], `Partition:0\tOffset:7\t${headers}\torder-1\tpaid\n`)
  expect(out).toContain('paid')
  expect(notes.includes('Headers were split')).toBe(isSplit)
})
