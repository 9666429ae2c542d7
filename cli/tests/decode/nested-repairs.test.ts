/** Mistakes inside a nested format or a tagged field get a cause and a fix. */
import { expect, it } from 'vitest'
import { runWith } from '../../testing/fake-io.ts'

const ASSIGNMENT = `
00000030000e0005000000030003617070000862696c6c696e6700000001046d2d310009636f6e73756d65720672616e67650100
00000036000000030000000000000009636f6e73756d65720672616e67651b00000000000100066f726465727300000002000000000000000100`

it('names the missing field of an assignment, and leaves the exit status of a well-formed frame', async () => {
  const { out, status } = await runWith(['decode'], ASSIGNMENT)
  expect(status).toBe(0)
  expect(out).toContain('Cause: Assignment.UserData at 0x0039 is missing.')
  expect(out).toMatch(
    /At 0x0000 write 00 00 00 3a .*\n.*At 0x001e write 1f instead of 1b\n.*At 0x0039 insert ff ff ff ff/,
  )
})

it('names the tagged field that has a stale size', async () => {
  const response = '00000022 00000003 00 01 00000000 01 00 1f 02 00000003 0a 3132372e302e302e31 00007e93 00 00'
  const { out, status } = await runWith(
    ['decode', '--side', 'response', '--api', 'Produce', '--version', '10'],
    response,
  )
  expect(status).toBe(1)
  expect(out).toContain('Cause: The tagged field NodeEndpoints has 21 bytes')
  expect(out).toContain('Write 0x15 at 0x0010.')
  // The cause has told the whole fix.
  expect(out).not.toContain('instead of')
})

it('words the fix of an alternative once too', async () => {
  const { out } = await runWith(
    ['decode'],
    '0000001c 0003 0009 00000007 0004 6c6f6f6d 00 02 06 6f7264657273 00 01 00 00 00',
  )
  expect(out).toMatch(/^Alternatives:\n.* Insert 0x01 at 0x001a\. The size becomes 29\.$/m)
  expect(out).not.toMatch(/At 0x\w+ (insert|write)/)
})
