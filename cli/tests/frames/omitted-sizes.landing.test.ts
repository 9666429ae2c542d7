/** Frames that were pasted without their sizes are listed, filtered and saved like those with them. */
import { describe, expect, it } from 'vitest'
import { encodeFrame, hexEncode } from '../../../codec/index.ts'
import { runWith } from '../../testing/fake-io.ts'

const exchange = (correlationId: number): Uint8Array[] => [
  encodeFrame({
    ...{ side: 'request', apiKey: 12, version: 4, header: { correlationId, clientId: 'shop' } },
    body: { groupId: 'billing', generationId: 17, memberId: 'shop-1' },
  }),
  encodeFrame({
    side: 'response',
    apiKey: 12,
    version: 4,
    header: { correlationId },
    body: { errorCode: 27 },
  }),
]

const linesOf = (jsonl: string) =>
  jsonl
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>)
    .map(({ dir, apiName, version, request, problems, errors }) => ({
      dir,
      apiName,
      version,
      request,
      problems,
      errors,
    }))

describe.each([1, 3, 500])('%i exchanges without sizes', (count) => {
  const frames = Array.from({ length: count }, (_, i) => exchange(i + 1)).flat()
  const textFrom = (at: number) => frames.map((frame) => `${hexEncode(frame.subarray(at))}\n\n`).join('')
  const [sized, unsized] = [textFrom(0), textFrom(4)]
  const list = async (input: string | Uint8Array, ...args: string[]) =>
    linesOf((await runWith(['frames', '-f', 'jsonl', ...args], input)).out)

  it('have no problems, and a filter sees their fields', async () => {
    const expected = await list(sized)
    expect(expected).toHaveLength(2 * count)
    expect(await list(unsized, '--filter', 'GenerationId=17 ErrorCode=27')).toEqual(expected)
  })

  it.each(['jsonl', 'pcapng', 'raw'])('are read back from %s', async (format) => {
    const { bytes } = await runWith(['frames', '-f', format], unsized)
    expect(await list(bytes)).toEqual(await list(sized))
  })
})
