import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { BROKER_CHECKS, decodeAs, encodeFrame, hexEncode } from '../../../codec/index.ts'
import { readEntries, resetProgress } from '../../features/course/stored-progress.ts'
import { CheckAll } from './check-all.tsx'
import { findAnswerMistake, readResponse } from './check-response.ts'
import { RealClient } from './real-client.tsx'
import { readProgress } from './progress.ts'
import { STAGES } from './stages.ts'
import { buildStageCommand, buildTrackCommand, parsePort, readPort, readTrackOutput } from './track-run.ts'

/** At the end of the track, a broker lists the versions of stages 8 to 13. */
const API_LIST = encodeFrame({
  side: 'response',
  apiKey: 18,
  version: 4,
  header: { correlationId: STAGES[2]!.correlationId },
  body: {
    apiKeys: [
      [18, 4],
      [0, 3],
      [1, 4],
      [2, 1],
      [3, 4],
      [22, 0],
    ].map(([apiKey, version]) => ({ apiKey: apiKey!, minVersion: version!, maxVersion: version! })),
  },
})
const RESPONSES = STAGES.map(({ solution }) => solution).with(2, API_LIST)
const SOLUTIONS = RESPONSES.map((bytes) => hexEncode(bytes))
const outputOf = (responses: readonly string[]) => responses.map((hex, i) => `stage ${i + 1}: ${hex}\n`).join('')
const enter = (label: RegExp, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } })
const rowTexts = () =>
  within(screen.getByRole('list'))
    .getAllByRole('listitem')
    .map((row) => row.lastChild!.textContent)

async function paste(text: string, result: RegExp) {
  enter(/Paste/, text)
  await waitFor(() => expect(screen.getByRole('status').textContent).toMatch(result))
}

beforeEach(() => {
  resetProgress()
  render(<CheckAll />)
  enter(/Paste/, '')
})
afterEach(() => {
  cleanup()
  resetProgress()
})

it('each stage names a row of the table', () =>
  expect(BROKER_CHECKS.map(({ id }) => id)).toEqual(expect.arrayContaining(STAGES.map(({ check }) => check))))

it('ticks all stages, and a later failure replaces an answer but takes no tick away', async () => {
  await paste(outputOf(SOLUTIONS), /^13 of 13/)
  const wrong = (SOLUTIONS[7]!.length / 2).toString(16).padStart(8, '0') + SOLUTIONS[7]!.slice(8)
  await paste(outputOf(SOLUTIONS.with(7, wrong).with(9, '')), /^11 of 13 .* stage 8,/)
  expect(rowTexts().slice(7, 10)).toEqual([expect.stringContaining('counts itself'), 'Correct.', 'No response.'])
  expect(STAGES.map(({ id }) => readProgress(id))).toMatchObject(
    SOLUTIONS.with(7, wrong).map((text) => ({ isSolved: true, text })),
  )
})

it.each<[string, (hex: string, i: number) => string]>([
  ['only a head', (hex) => `00000004${hex.slice(8, 16)}`],
  ['a wrong id', (hex) => `${hex.slice(0, 8)}00000007${hex.slice(16)}`],
  ['a changed byte', (hex) => `${hex.slice(0, -6)}ff${hex.slice(-4)}`],
  ['an odd digit', (hex) => `${hex}0`],
])('a row tells what the stage’s own Check tells, for %s', async (_, damage) => {
  const responses = SOLUTIONS.map(damage)
  await paste(outputOf(responses), /of 13/)
  const own = await Promise.all(STAGES.map((stage, i) => findAnswerMistake(stage, readResponse(stage, responses[i]!))))
  expect(rowTexts()).toEqual(own.map((mistake) => mistake?.cause ?? 'Correct.'))
})

/** The solutions, with other numbers in some fields: by stage, the field's path and its value. */
function withNumbers(changes: Record<number, readonly [path: string, value: number]>): string {
  const change = ({ spec }: (typeof STAGES)[number], i: number): string => {
    const solution = RESPONSES[i]!
    const [bytes, [path, value] = []] = [Uint8Array.from(solution), changes[i + 1]]
    const layout = decodeAs(solution, spec)
    if (path !== undefined) bytes[layout.end(layout.row(`body.${path}`)) - 1] = value!
    return hexEncode(bytes)
  }
  return outputOf(STAGES.map(change))
}
const BASE_OFFSET = 'Responses[0].PartitionResponses[0].BaseOffset'
const listComplaints = () => rowTexts().flatMap((text, i) => (text === 'Correct.' ? [] : `${i + 1}: ${text}`))

it.each<[string, Parameters<typeof withNumbers>[0], string[]]>([
  [
    'the last offset for the end',
    { 12: ['Topics[0].Partitions[0].Offset', 4] },
    ['12: Offset is 4, but by stages 9, 10 and 11 it should be 5.'],
  ],
  [
    'the end for the base offset',
    { 6: [BASE_OFFSET, 1], 9: [BASE_OFFSET, 5] },
    [
      '6: BaseOffset is 1, but by stage 7 it should be 0.',
      '9: BaseOffset is 5, but by stages 10, 11 and 12 it should be 2.',
    ],
  ],
  [
    'a version that is not listed',
    { 3: ['ApiKeys[2].ApiKey', 9] },
    [10, 11].map(
      (n) => `${n}: The ApiVersions response of stage 3 does not list Fetch v4, so no client would send this request.`,
    ),
  ],
])('compares the stages of a run, and finds %s', async (_, changes, complaints) => {
  await paste(withNumbers(changes), new RegExp(`^${13 - complaints.length} of 13`))
  expect(listComplaints()).toEqual(complaints)
})

it('compares Metadata with the port, and gives that port to kcat', async () => {
  await paste(outputOf(SOLUTIONS), /^13 of 13/)
  enter(/Port/, '9192')
  await waitFor(() => expect(listComplaints()).toEqual([expect.stringMatching(/^8: .* is 9092.* on 9192\.$/)]))
  expect(render(<RealClient />).container.textContent).toMatch(/port 9192,.*kcat -b 127.0.0.1:9192.*broker.mjs 9192/s)
})

it('does not call an offset correct that no other stage confirms', async () => {
  await paste(outputOf(SOLUTIONS.slice(0, 6)), /^6 of 13/)
  expect(rowTexts()[5]).toBe('No mistake found, but no other stage confirms BaseOffset.')
})

it('says once that nothing listens, and on which port', async () => {
  enter(/Port/, '9192')
  await paste(outputOf(SOLUTIONS.map(() => '')), /^No stage got a response.* 9192\.$/)
  expect(buildStageCommand(STAGES[0]!, readPort())).toContain('localhost 9192 |')
})

it('stores nothing for a text without a label, and says what it expects', async () => {
  await paste(`${SOLUTIONS[0]!}\n${buildTrackCommand(9092)}\nstage 14: 00`, /has no stage.*stage 1:/)
  expect(readEntries('exercises')).toEqual({})
})

it('does not complete an interrupted run with the responses of an earlier one', async () => {
  await paste(`${outputOf(SOLUTIONS)}$ \n${outputOf(SOLUTIONS.slice(0, 3))}^C\n$ `, /^3 of 13/)
  expect(rowTexts().slice(2, 4)).toEqual(['Correct.', 'Not in the paste.'])
})

it('refuses a port that is no number', () => {
  enter(/Port/, '9092; rm x')
  expect([screen.getByRole('alert').textContent, screen.queryByRole('button'), readPort()]).toEqual([
    expect.stringContaining('number'),
    null,
    9092,
  ])
  expect(['', '0', '65536', '1e3', '0x50', '-1', '90 92', ' 80 '].map(parsePort)).toEqual([...Array<undefined>(7), 80])
})

const wrap = (text: string, width: number) => text.replaceAll(new RegExp(`(.{${width}})(?=.)`, 'g'), '$1\n')

it.each<[string, (text: string) => string]>([
  ['prompts and the command', (text) => `me@box:~$ ${buildTrackCommand(9092)}\n${text}me@box:~$ `],
  ['a prompt of hex letters', (text) => `${text}abc$ `],
  ['CRLF', (text) => text.replaceAll('\n', '\r\n')],
  ['errors of nc', (text) => text.replaceAll('stage', 'nc: connect to localhost (::1) port 9092 (tcp) failed\nstage')],
  ['an earlier run', (text) => `${outputOf(['00', '01'])}$ ${wrap(buildTrackCommand(9092), 80)}\n${text}`],
  ...[17, 79, 80].map((width): [string, (text: string) => string] => [
    `lines of ${width} columns`,
    (text) => wrap(`$ ${buildTrackCommand(9092)}\n${text}$ `, width).replaceAll('\n', '\r\n'),
  ]),
])('reads the same output with %s', (_, change) =>
  expect([...readTrackOutput(change(outputOf(SOLUTIONS))).values()]).toEqual(SOLUTIONS),
)
