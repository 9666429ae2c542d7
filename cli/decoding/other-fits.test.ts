/** An alternative comes with the options that select it. */
import { expect, it } from 'vitest'
import { runWith } from '../testing/fake-io.ts'

const WITHOUT_SIZE = '0000012c000000000000000100066c6f6176657300000001000000010000ffffffffffffffff000000000000032c'

it('offers to read a correlation id as a wrong size', async () => {
  const { out, status } = await runWith(['decode'], WITHOUT_SIZE)
  const [, why, options] = /^(.*) To decode them this way: (.*)$/m.exec(out)!
  expect(status).toBe(0)
  expect(why).toContain('ListOffsets response v1: The first 4 bytes can also be a wrong size')
  const other = await runWith(['decode', ...options!.split(' ')], WITHOUT_SIZE)
  expect(other.status).toBe(1)
  expect(other.out).toContain('Write 42')
})
