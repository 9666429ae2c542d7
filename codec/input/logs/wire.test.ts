/** A client's log gives the frames that went over the wire, each once. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { findFrames } from '../../diagnose/find/find-frames.ts'
import { explainText } from '../../explain/explain-text.ts'

const load = (name: string): string => gunzipSync(readFileSync(`codec/testdata/logs/wire/${name}.gz`)).toString()

async function read(text: string) {
  return Array.fromAsync((await findFrames(text)).frames)
}

it.each(['java', 'kafka-python-2', 'kafka-python-3'].flatMap((name) => [1, 3].map((count) => [name, count] as const)))(
  'the log of %s has the frames of %i equal runs',
  async (name, count) => {
    const wire = await read(load(`${name}.wire.jsonl`).repeat(count))
    // A log is ordered by its times, so each run gets a day of its own.
    const runs = Array.from({ length: count }, (_, i) => load(`${name}.log`).replaceAll('2027-01-04', `2027-02-1${i}`))
    const logged = await read(runs.join(''))
    const nameOf = ({ spec, correlationId }: (typeof wire)[number]) => [spec.side, spec.apiKey, correlationId].join()
    expect(wire).toHaveLength(2 * count)
    expect(logged.map(nameOf)).toEqual(wire.map(nameOf))
    for (const [i, { bytes, holes }] of logged.entries())
      if (holes.length === 0) expect(hexEncode(bytes)).toBe(hexEncode(wire[i]!.bytes))
  },
)

const QUOTED = `${load('java.log').split('\n')[2]!}\n`

it.each([1, 3, 500])('reads %i ClientResponse lines without the lines of the network client', async (count) => {
  expect(await read(QUOTED.repeat(count))).toHaveLength(count)
})

it('takes disconnected=false for no closed connection', () => {
  expect(explainText(QUOTED)?.answers ?? []).toEqual([])
  expect(explainText(QUOTED.replace('disconnected=false', 'disconnected=true'))!.answers).toHaveLength(1)
})

it('reads a message that was wrapped, beside one that has no header', async () => {
  const [request] = load('java.log').split('\n')
  const text = `${request!.replace(/(.{60,90}) /g, '$1\n')}\nGot HeartbeatResponseData(throttleTimeMs=0, errorCode=0)\n`
  expect((await read(text)).map(({ spec, holes }) => [spec.apiKey, holes])).toEqual([[10, []]])
})
