/** What an output says of a capture with a snap length is true of the whole capture, or is called missing. */
import { describe, expect, it } from 'vitest'
import { ALL_CAPTURES, isLittleEndianPcap, readPackets, truncatePackets } from '../../codec/testdata/cut-captures.ts'
import { seededPick } from '../../codec/testdata/diagnosis-trials.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { runWith } from '../testing/fake-io.ts'

const SEED = Number(process.env.TEST_SEED ?? 1 + Math.floor(Math.random() * 1e6))
const MAX_CAPTURE_BYTES = 300_000
const SNAP_LENGTHS = [90, 104, 128, 160, 200, 300, 600]

const CAPTURES = ALL_CAPTURES.map((path) => ({ path, file: readPackets(path) })).filter(
  ({ file }) => isLittleEndianPcap(file) && file.length <= MAX_CAPTURE_BYTES,
)

function* generateCaptures(count: number) {
  const pick = seededPick(SEED)
  for (let i = 0; i < sweep(count, { quick: count / 64 }); i++) {
    const [{ path, file: whole }, snapLength] = [pick(CAPTURES), pick(SNAP_LENGTHS)]
    const name = `seed ${SEED}: ${path} with the snap length ${snapLength}`
    yield { whole, truncated: truncatePackets(whole, () => snapLength), name, pick }
  }
}

async function readJsonLines<Line>(args: string[], file: Uint8Array): Promise<Line[]> {
  const { out } = await runWith([...args, '-f', 'jsonl'], file)
  return out.split('\n').flatMap((line) => (line === '' ? [] : (JSON.parse(line) as Line)))
}

interface Finding {
  code: string
}

async function listFindings(file: Uint8Array): Promise<Finding[]> {
  const { out } = await runWith(['summary', '-f', 'json'], file)
  return out === '' ? [] : (JSON.parse(out) as { findings: Finding[] }).findings
}

/** These tell only what happened on the wire. With all bytes, a finding that names the cause takes their place. */
const SYMPTOMS = ['closed-by-broker', 'error-response', 'slow-broker', 'slow-request', 'consumer-lag', 'stale-leader']

interface FrameLine {
  stream: number
  dir: string
  correlationId: number | null
  apiKey: number | null
}

const FILTERS = ['error', 'is:failed', 'is:malformed', 'slow', 'records', 'throttled', 'Acks=0', 'MaxWaitMs=0']
const RECORD_FILTERS = ['value=null', 'key=null', 'value=""', 'tombstone', 'aborted', 'ErrorCode!=0', 'Topics=0']

describe('a capture with a snap length', () => {
  it('has no finding that the whole one lacks', async () => {
    for (const { whole, truncated, name } of generateCaptures(320)) {
      const codes = (await listFindings(whole)).map(({ code }) => code)
      const isTrue = ({ code }: Finding) => codes.includes(code) || SYMPTOMS.includes(code)
      expect(
        (await listFindings(truncated)).filter((one) => !isTrue(one)),
        name,
      ).toEqual([])
    }
  })

  it('has no record that the whole one lacks', async () => {
    for (const { whole, truncated, name } of generateCaptures(160)) {
      const list = async (file: Uint8Array) =>
        (await readJsonLines<Record<string, unknown>>(['records'], file)).map(
          ({ stream, partition, key, value, headers }) => JSON.stringify({ stream, partition, key, value, headers }),
        )
      const records = new Set(await list(whole))
      expect(
        (await list(truncated)).filter((one) => !records.has(one)),
        name,
      ).toEqual([])
    }
  })

  it('matches no filter that the whole one does not match', async () => {
    for (const { whole, truncated, name, pick } of generateCaptures(480)) {
      const filter = pick([...FILTERS, ...RECORD_FILTERS])
      const select = async (file: Uint8Array) =>
        (await readJsonLines<FrameLine>(['frames', `--filter=${filter}`], file)).map(
          ({ stream, correlationId }) => `${stream} ${correlationId}`,
        )
      const selected = new Set(await select(whole))
      expect(
        (await select(truncated)).filter((one) => !selected.has(one)),
        `${filter}, ${name}`,
      ).toEqual([])
    }
  })
})
