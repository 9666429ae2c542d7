/** A frame is judged alike in a paste and in a capture. */
import { describe, expect, it } from 'vitest'
import { hexEncode, int32At, withShortPaths } from '../../codec/index.ts'
import { generateTrials, layoutOf, seededPick, type Trial } from '../../codec/testdata/diagnosis-trials.ts'
import { generateLoopTrials } from '../../codec/testdata/loop-trials.ts'
import { type Recorded, RECORDED } from '../../codec/testdata/recorded-frames.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { generateSlips, SLIPS } from '../../codec/testdata/slip-trials.ts'
import { pcapFile } from '../../codec/testdata/traffic/files.ts'
import { exchanges, scripted, type Step, toPackets } from '../../codec/testdata/traffic/scripted.ts'
import { runWith } from '../testing/fake-io.ts'

const SEED = Number(process.env.TEST_SEED ?? 1 + Math.floor(Math.random() * 1e6))

const stepsOf = ({ request }: Recorded, bytes: Uint8Array): Step[] =>
  request
    ? [
        ['client', request],
        ['broker', bytes],
      ]
    : [['client', bytes]]

const MAX_SEGMENT_BYTES = 60_000

const toSegments = ([sender, bytes]: Step): Step[] =>
  Array.from({ length: Math.ceil(bytes.length / MAX_SEGMENT_BYTES) }, (_, i) => [
    sender,
    bytes.slice(i * MAX_SEGMENT_BYTES, (i + 1) * MAX_SEGMENT_BYTES) as Uint8Array,
  ])

/** A first exchange shows that the connection is Kafka's. */
const captureOf = (steps: readonly Step[]): Uint8Array =>
  pcapFile(toPackets(scripted([...exchanges(-7), ...steps.flatMap(toSegments)])))

async function judgeCapture(capture: Uint8Array) {
  const { out: rows } = await runWith(['frames'], capture)
  const { findings } = JSON.parse((await runWith(['summary', '-f', 'json'], capture)).out) as {
    findings: { code: string; message: string }[]
  }
  return {
    isMalformed: rows.includes('malformed'),
    rows,
    finding: findings.find(({ code }) => code === 'malformed-frame')?.message,
  }
}

async function judgePaste(frame: Recorded, bytes: Uint8Array) {
  const { side, apiKey, version } = frame.known
  const lines = [
    ...(frame.request ? [{ dir: 'request', apiKey, version, hex: hexEncode(frame.request) }] : []),
    { dir: side, apiKey, version, hex: hexEncode(bytes) },
  ]
  const { out } = await runWith(['decode', '-f', 'jsonl'], lines.map((line) => JSON.stringify(line)).join('\n'))
  const { problems, rootCause, readings, hex } = JSON.parse(out.trimEnd().split('\n').at(-1)!) as {
    problems: { severity: string }[]
    rootCause: { message: string } | null
    readings: { what: string }[]
    hex: string
  }
  const isMalformed = problems.some(({ severity }) => /error|incomplete/.test(severity))
  // Of a mistake in masked bytes, a finding gives only the name.
  const names = hex.includes('**') ? [readings[0]?.what ?? ''] : []
  return { isMalformed, causes: [rootCause?.message ?? '', ...names] }
}

/** Lists verify no records. A mistake in the first bytes of a header makes it another exchange. */
function isCovered(trial: Trial): boolean {
  const { bytes, broken, known } = trial
  const first = bytes.findIndex((byte, at) => at >= 4 && byte !== broken[at])
  const isVerified = layoutOf({ ...trial, bytes: broken }).problems.some(({ path }) => !/\.Records\b/.test(path))
  const isAfterHead = first < 0 || first >= (known.side === 'request' ? 12 : 8)
  return isAfterHead && int32At(broken, 0) === broken.length - 4 && isVerified
}

async function expectSameJudgement(trial: Trial & Recorded): Promise<void> {
  const [paste, capture] = [
    await judgePaste(trial, trial.broken),
    await judgeCapture(captureOf(stepsOf(trial, trial.broken))),
  ]
  const name = `${trial.mistakes}, seed ${SEED}: ${hexEncode(trial.broken).slice(0, 400)}`
  expect
    .soft([capture.isMalformed, capture.finding !== undefined], name)
    .toEqual([paste.isMalformed, paste.isMalformed])
  // The JSON of a paste has whole paths.
  const layout = layoutOf({ ...trial, bytes: trial.broken })
  const hasCause = paste.causes.some((cause) => capture.finding?.includes(withShortPaths(cause, layout)))
  if (paste.isMalformed) expect.soft(hasCause, `${name}\n${paste.causes[0]}\n${capture.finding}`).toBe(true)
}

async function expectAll(trials: Iterable<Trial>): Promise<void> {
  const covered = [...trials].filter(isCovered)
  expect(covered).not.toEqual([])
  for (const trial of covered) await expectSameJudgement(trial)
}

describe('a frame is malformed in a capture exactly if it is so in a paste, and for the same first cause', () => {
  it('with one mistake', () => expectAll(generateTrials(RECORDED, 1, sweep(800, { quick: 13 }), SEED)))

  it.each(SLIPS)('with the slip: $name', { tags: 'landing' }, ({ slip }) =>
    expectAll(generateSlips(RECORDED, slip, sweep(120), SEED)),
  )

  it.each([1, 3, 500])('with a mistake in each of %i elements', { tags: 'landing' }, (length) =>
    expectAll(generateLoopTrials(RECORDED, 'element', length, sweep(length < 500 ? 120 : 64), SEED)),
  )

  it('with a size that counts itself', { tags: 'landing' }, async () => {
    const pick = seededPick(SEED)
    for (let run = 0; run < sweep(240); run++) {
      const frame = pick(RECORDED)
      const broken = frame.bytes.slice()
      new DataView(broken.buffer).setInt32(0, broken.length)
      await expectSameJudgement({ ...frame, broken, mistakes: 'the size counts itself' })
    }
  })
})

it('never calls a sound frame malformed that is cut, or has a gap', async () => {
  const pick = seededPick(SEED)
  for (let run = 0; run < sweep(800, { quick: 13 }); run++) {
    const frame = pick(RECORDED)
    const { bytes } = frame
    const offsets = Array.from({ length: bytes.length - 1 }, (_, i) => i + 1)
    const start = pick([pick(offsets), bytes.length - 4])
    const end = pick([bytes.length, ...offsets.filter((one) => one > start).slice(0, 8)])
    const steps = stepsOf(frame, bytes)
    const [sender] = steps.pop()!
    const pieces = [bytes.subarray(0, start), bytes.subarray(start, end), bytes.subarray(end)]
    const segments = scripted([...exchanges(-7), ...steps, ...pieces.map((piece): Step => [sender, piece])])
    const captured = end === bytes.length ? segments.slice(0, -2) : segments.toSpliced(-2, 1)
    const { isMalformed, finding, rows } = await judgeCapture(pcapFile(toPackets(captured)))
    expect({ isMalformed, finding }, `seed ${SEED}, without ${start} to ${end}: ${rows}`).toEqual({
      isMalformed: false,
    })
  }
})

it('never calls a logged login malformed that is cut', { tags: 'landing' }, async () => {
  const handshake = '0000001c0011000100000001000b62696c6c696e672d7376630005504c41494e'
  const login = '0000002c0024000100000002000b62696c6c696e672d7376630000001300616c696365005a713768756e746572587731'
  for (let end = 26; end < login.length; end += 2) {
    const { out } = await runWith(['frames'], `DEBUG send ${handshake}\nDEBUG send ${login.slice(0, end)}...\n`)
    expect(out, `${end / 2} bytes`).toMatch(/SaslAuthenticate/)
    expect(out, `${end / 2} bytes`).not.toMatch(/malformed/)
  }
})

it(
  'takes a pasted response without its size for sound, also if its first field equals its id',
  { tags: 'landing' },
  async () => {
    const metadata = '00000001 00000001 00000001 0001 6b 00002384 ffff 00000001 00000000'
    const { out } = await runWith(['frames'], `0000000f 0003 0001 00000001 0001 63 00000000\n\n${metadata}\n`)
    expect(out).toMatch(/Metadata v1 +19 B → 29 B/)
    expect(out).not.toMatch(/malformed/)
  },
)
