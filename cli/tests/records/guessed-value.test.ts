/** JSON says of a printed record what the note on standard error says. */
import { expect, it } from 'vitest'
import { runWith } from '../../testing/fake-io.ts'

it('gives a value of several lines the confidence "could be"', async () => {
  const text = 'Partition:0\tOffset:5\tk1\thello\nPartition:0\tOffset:6\tk2\tworld\nTimeout of 60000ms expired\n'
  const { out } = await runWith(['decode', '-f', 'jsonl'], text)
  expect(out.match(/(?<="confidence":")[^"]*/g)).toEqual(['certain', 'could be'])
})
