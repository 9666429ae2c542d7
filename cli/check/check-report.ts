/** The results of `wirescope check`, as text and as JSON. */
import {
  type CheckReport,
  type CheckResult,
  type Deviation,
  hexDigits,
  hexEncode,
  visibleText,
} from '../../codec/index.ts'
import type { Paint } from '../process/colours.ts'

/** A longer exchange gets no command: `--save` has it. */
const MAX_SHOWN_EXCHANGE = 2000
const MAX_SHOWN_BYTES = 12

const HEADINGS = {
  failed: ['error', 'FAILED', 'a client breaks'],
  warning: ['warning', 'WARNING', 'differs from Apache Kafka'],
} as const

function formatPlace({ place, exchange }: Deviation): string | undefined {
  if (!place) return undefined
  const { path, start, end } = place
  const bytes = exchange?.response?.subarray(start, Math.min(end, start + MAX_SHOWN_BYTES))
  const hex = bytes?.length ? `: ${hexEncode(bytes, ' ')}${end - start > MAX_SHOWN_BYTES ? ' …' : ''}` : ''
  return `0x${hexDigits(start)} ${path}`.trimEnd() + hex
}

function formatCommand({ exchange }: Deviation): string | undefined {
  if (!exchange) return undefined
  const { request, response = new Uint8Array() } = exchange
  if (request.length + response.length > MAX_SHOWN_EXCHANGE) return undefined
  return `echo ${hexEncode(request)}${hexEncode(response)} | wirescope decode`
}

function formatDeviation(result: CheckResult & Deviation, paint: Paint): string[] {
  const [ink, label, meaning] = HEADINGS[result.status]
  const { id, expected, actual, cause } = result
  const rows = {
    Expected: expected,
    Actual: actual,
    At: formatPlace(result),
    Cause: cause,
    Show: formatCommand(result),
  }
  const lines = Object.entries(rows).flatMap(([name, text]) =>
    text === undefined ? [] : `  ${paint('dim', name.padEnd(8))} ${visibleText(text)}`,
  )
  return [`${paint(ink, `${label} ${id}`)}: ${meaning}`, ...lines, '']
}

export function formatCheckReport({ results, shortfall }: CheckReport, paint: Paint): string {
  const withStatus = <Status extends CheckResult['status']>(status: Status) =>
    results.filter((result): result is CheckResult & { status: Status } => result.status === status)
  const [failed, warned, skipped] = [withStatus('failed'), withStatus('warning'), withStatus('skipped')]
  const passed = withStatus('passed')
  const ids = (some: readonly CheckResult[]): string => some.map(({ id }) => id).join(', ')
  return [
    ...[...failed, ...warned].flatMap((result) => formatDeviation(result, paint)),
    ...(passed.length > 0 ? [`Passed: ${ids(passed)}`] : []),
    ...Map.groupBy(skipped, ({ reason }) => reason)
      .entries()
      .map(([reason, some]) => `Skipped (${visibleText(reason)}): ${ids(some)}`),
    ...(shortfall === undefined ? [] : [paint('error', visibleText(shortfall))]),
    `${passed.length} passed, ${failed.length} failed, ${warned.length} ${warned.length === 1 ? 'warning' : 'warnings'}, ${skipped.length} skipped\n`,
  ].join('\n')
}

function messageOf(result: CheckResult): string {
  if (result.status === 'passed') return result.expected
  if (result.status === 'skipped') return result.reason
  const place = formatPlace(result)
  return [result.expected, result.actual, place && `At ${place}.`, result.cause].filter(Boolean).join(' ')
}

export function formatCheckJson({ results }: CheckReport): string {
  const checks = results.map((result) => ({ id: result.id, status: result.status, message: messageOf(result) }))
  return `${JSON.stringify({ checks }, undefined, 2)}\n`
}
