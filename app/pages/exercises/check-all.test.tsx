import { cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { BROKER_CHECKS, hexEncode } from '../../../codec/index.ts'
import { readEntries, resetProgress } from '../../features/course/stored-progress.ts'
import { CheckAll } from './check-all.tsx'
import { findAnswerMistake, readResponse } from './check-response.ts'
import { readProgress } from './progress.ts'
import { STAGES } from './stages.ts'
import { buildStageCommand, buildTrackCommand, parsePort, readPort, readTrackOutput } from './track-run.ts'

const SOLUTIONS = STAGES.map(({ solution }) => hexEncode(solution))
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
