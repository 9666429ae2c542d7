/** The JSON of `decode` can always be parsed. */
import { expect, it } from 'vitest'
import { InputError } from '../../../codec/index.ts'
import type { Io } from '../../process/io.ts'
import { runWith } from '../../testing/fake-io.ts'
import { printFrames } from '../../decoding/print-frames.ts'
import type { DiagnosedFrame } from '../../decoding/decode-frames.ts'
import { frameOptions, readFrames } from '../../decoding/read-frames.ts'

const METADATA = '0000001e00030004000000150008746964652d636c69000000010005746964657300'
/** A version that is newer than the catalog, with a null array of topics. */
const PRODUCE = '0000001c0000000e000000040008746964652d636c6900000001000005dc0000'

it('has a frame whose body does not fit the schema, and those after it', async () => {
  const { out } = await runWith(['decode', '--format', 'json'], `${PRODUCE}\n${METADATA}`)
  expect(JSON.parse(out)).toMatchObject({
    frames: [{ version: 14, hex: PRODUCE }, { body: { topics: [{ name: 'tides' }] } }],
  })
})

async function printChanged(change: (frame: DiagnosedFrame) => DiagnosedFrame) {
  let out = ''
  const io = {
    async *chunks() {
      yield await Promise.resolve(Buffer.from(`${METADATA}\n${METADATA}`))
    },
    filesIn: () => Promise.resolve(undefined),
    write: (text: string) => Promise.resolve(void (out += text)),
    note: () => undefined,
    env: {},
  } as unknown as Io
  const args = { values: { format: 'json' }, positionals: [] }
  const read = await readFrames(await frameOptions(args, io), io)
  async function* frames() {
    for await (const frame of read.frames) yield change(frame)
  }
  const outcome = await printFrames(args, io, () => Promise.resolve({ ...read, frames: frames() })).catch(
    (error: unknown) => error,
  )
  return { outcome, frames: (JSON.parse(out) as { frames: object[] }).frames }
}

it('goes on after a frame that cannot be printed', async () => {
  const { outcome, frames } = await printChanged((frame) =>
    frame.index > 0 ? frame : { ...frame, diagnosis: { ...frame.diagnosis, explanations: undefined as never } },
  )
  expect(frames).toMatchObject([{ problems: [{ code: 'unprintable' }] }, { apiName: 'Metadata' }])
  expect(outcome).toBe(1)
})

it('is closed when reading fails', async () => {
  const { outcome, frames } = await printChanged((frame) => {
    if (frame.index > 0) throw new InputError('a limit')
    return frame
  })
  expect([outcome, frames.length]).toEqual([expect.any(InputError), 1])
})
