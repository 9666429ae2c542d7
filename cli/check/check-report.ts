/** The results of `wirescope check`, as text and as JSON. */
import {
  type CheckReport,
  type CheckResult,
  type Deviation,
  formatQuantity,
  hexDigits,
  hexEncode,
  visibleText,
} from '../../codec/index.ts'
import type { Paint } from '../process/colours.ts'

/** A longer command is left out: `--open` shows any exchange. */
const MAX_COMMAND_LENGTH = 200
const MAX_SHOWN_BYTES = 12
/** More checks with one reason are only counted. */
const MAX_SKIPPED_IDS = 10

const HEADINGS = {
  failed: ['error', 'FAILED', 'a client breaks'],
  warning: ['warning', 'WARNING', 'differs from Apache Kafka'],
} as const

/** The report never has the records of others. */
const findOwnExchange = ({ exchange }: Deviation): Deviation['exchange'] =>
  (exchange?.owner ?? 'own') === 'own' ? exchange : undefined

function formatPlace(deviation: Deviation): string | undefined {
  const [{ place }, exchange] = [deviation, findOwnExchange(deviation)]
  if (!place) return undefined
  const { path, start, end } = place
  const bytes = exchange?.response?.subarray(start, Math.min(end, start + MAX_SHOWN_BYTES))
  const hex = bytes?.length ? `: ${hexEncode(bytes, ' ')}${end - start > MAX_SHOWN_BYTES ? ' …' : ''}` : ''
  return `0x${hexDigits(start)} ${path}`.trimEnd() + hex
}

function formatCommand(deviation: Deviation): string | undefined {
  const exchange = findOwnExchange(deviation)
  if (!exchange) return undefined
  const { request, response = new Uint8Array() } = exchange
  if (request.bytes.length + response.length > MAX_COMMAND_LENGTH) return undefined
  const command = `echo ${hexEncode(request.bytes)}${hexEncode(response)} | wirescope decode`
  return command.length > MAX_COMMAND_LENGTH ? undefined : command
}

function formatDeviation({ id, isAllowed }: Failure, deviation: Deviation, paint: Paint): string[] {
  const { status, expected, sent, actual, cause } = deviation
  const [ink, label, meaning] = HEADINGS[status]
  const rows = {
    Expected: expected,
    Sent: sent,
    Actual: actual,
    At: formatPlace(deviation),
    Cause: cause,
    Show: formatCommand(deviation),
  }
  const lines = Object.entries(rows).flatMap(([name, text]) =>
    text === undefined ? [] : `  ${paint('dim', name.padEnd(8))} ${visibleText(text)}`,
  )
  return [`${paint(ink, `${label} ${id}`)}: ${meaning}${isAllowed ? ' (allowed)' : ''}`, ...lines, '']
}

type Failure = Extract<CheckResult, { isAllowed: boolean }>

/** The checks that have failed, then those that have warned. */
export const listFailures = ({ results }: CheckReport): Failure[] =>
  (['failed', 'warning'] as const).flatMap((status) => results.filter((one): one is Failure => one.status === status))

function formatUnchecked({ api, minVersion, maxVersion, isWhole }: CheckReport['unchecked'][number]): string {
  if (isWhole) return api
  return minVersion === maxVersion ? `${api} v${minVersion}` : `${api} v${minVersion} to v${maxVersion}`
}

function formatCounts({ results }: CheckReport): string {
  const count = (status: CheckResult['status']): number => results.filter((one) => one.status === status).length
  const allowed = results.filter((one) => one.status === 'failed' && one.isAllowed).length
  const failed = `${count('failed')} failed${allowed > 0 ? ` (${allowed} allowed)` : ''}`
  return `${count('passed')} passed, ${failed}, ${formatQuantity(count('warning'), 'warning')}, ${count('skipped')} skipped`
}

export function formatCheckReport(report: CheckReport, paint: Paint, opens: boolean): string {
  const { results, unchecked, shortfall } = report
  const failures = listFailures(report)
  const passed = results.filter((one) => one.status === 'passed')
  const skipped = results.filter((one) => one.status === 'skipped')
  const ids = (some: readonly CheckResult[]): string => some.map(({ id }) => id).join(', ')
  const hasExchanges = failures.some(({ deviations }) => deviations.some(({ sent }) => sent !== undefined))
  return [
    ...failures.flatMap((failure) => failure.deviations.flatMap((one) => formatDeviation(failure, one, paint))),
    ...(hasExchanges && !opens ? ['To see these exchanges field by field in the browser, add --open.', ''] : []),
    ...(passed.length > 0 ? [`Passed: ${ids(passed)}`] : []),
    ...Map.groupBy(skipped, ({ reason }) => reason)
      .entries()
      .map(
        ([reason, some]) =>
          `Skipped (${visibleText(reason)}): ${some.length > MAX_SKIPPED_IDS ? `${some.length} checks` : ids(some)}`,
      ),
    ...(unchecked.length > 0 ? [`Advertised, but not checked: ${unchecked.map(formatUnchecked).join(', ')}`] : []),
    ...(shortfall === undefined ? [] : [paint('error', visibleText(shortfall))]),
    `${formatCounts(report)}\n`,
  ].join('\n')
}

function formatMessage(deviation: Deviation): string {
  const { expected, sent, actual, cause } = deviation
  const place = formatPlace(deviation)
  return [expected, sent && `Sent ${sent}.`, actual, place && `At ${place}.`, cause].filter(Boolean).join(' ')
}

function toJson(result: CheckResult): object {
  const { id, status } = result
  if (result.status === 'passed') return { id, status, message: result.expected, sent: result.sent }
  if (result.status === 'skipped') return { id, status, message: result.reason }
  const { deviations, isAllowed } = result
  const sent = deviations.flatMap((one) => one.sent ?? []).join('\n')
  return { id, status, ...(isAllowed && { allowed: true }), message: deviations.map(formatMessage).join('\n'), sent }
}

export function formatCheckJson({ results, unchecked }: CheckReport): string {
  const notChecked = unchecked.map(({ api, minVersion, maxVersion }) => ({ api, minVersion, maxVersion }))
  return `${JSON.stringify({ checks: results.map(toJson), notChecked }, undefined, 2)}\n`
}
