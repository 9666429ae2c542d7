/** Counts the results of a response that has one for each topic, partition, group or other target. */
import { formatNumber } from '../../bytes/quantities.ts'
import { apiName } from '../../catalog/api-keys.ts'
import { errorName } from '../../analysis/facts/frame-facts.ts'
import type { Layout } from '../../layout/layout.ts'
import { RowReader, shortenList } from './row-reader.ts'

const ERROR_FIELDS = ['ErrorCode', 'PartitionErrorCode']
const NAME_FIELDS = ['GroupId', 'TransactionalId', 'ResourceName', 'User', 'Feature', 'MemberId', 'Key', 'LogDir']
const MAX_ERRORS = 3
const MAX_NAMES = 3

interface Result {
  readonly code: number
  /** From the outermost element down to the result. */
  readonly elements: readonly RowReader[]
}

/** The innermost array elements with an error code. One that failed stands for everything in it. */
function findResults(layout: Layout, row: number, outer: readonly RowReader[]): Result[] {
  if (layout.isLeaf(row) || layout.shape(row).field?.type.kind === 'records') return []
  const isElement = layout.shape(row).role === 'element'
  const reader = new RowReader(layout, row)
  const elements = isElement ? [...outer, reader] : outer
  const code = isElement ? reader.value(...ERROR_FIELDS) : undefined
  if (typeof code === 'number' && code !== 0) return [{ code, elements }]
  const inner = layout.children(row).flatMap((child) => findResults(layout, child, elements))
  // An ACL filter that matches nothing deletes nothing.
  return code === 0 && inner.length === 0 && reader.value('MatchingAcls') === undefined ? [{ code, elements }] : inner
}

/** `orders-2`, `billing`, or for a result without a name its position in the array. */
function nameResult({ elements }: Result): string {
  const names = elements.flatMap((one) => one.text(...NAME_FIELDS) ?? one.topic() ?? [])
  const { layout, row } = elements.at(-1)!
  const partition = elements.at(-1)!.partition()
  if (names.length === 0) return `entry ${layout.indexOf(row) + 1}`
  return names.join(' ') + (partition === undefined ? '' : `-${partition}`)
}

function verbOf(request: Layout): string {
  const name = apiName(request.subject.apiKey ?? -1)
  if (new RowReader(request, request.row('body')).value('ValidateOnly', 'validateOnly') === true) return 'valid'
  return name.includes('Delete') ? 'deleted' : name.startsWith('Create') ? 'created' : 'succeeded'
}

/**
 * `1 deleted, 1 failed with UNKNOWN_TOPIC_OR_PARTITION (payments)`. Undefined if the response's first error, or the lack of
 * one, says it all.
 */
export function summarizeResults(request: Layout, response: Layout): string | undefined {
  const body = response.row('body')
  if (body < 0 || (new RowReader(response, body).value('ErrorCode') ?? 0) !== 0) return undefined
  const results = findResults(response, body, [])
  const failed = results.filter(({ code }) => code !== 0)
  const verb = verbOf(request)
  const succeeded = `${formatNumber(results.length - failed.length)} ${verb}`
  if (failed.length === 0) return verb === 'succeeded' || results.length === 0 ? undefined : succeeded
  if (results.length === 1) return undefined
  const errors = [...new Set(failed.map(({ code }) => code))].map((code) => {
    const names = failed.filter((result) => result.code === code).map(nameResult)
    return `${errorName(code)} (${shortenList(names, MAX_NAMES)})`
  })
  return `${succeeded}, ${formatNumber(failed.length)} failed with ${shortenList(errors, MAX_ERRORS)}`
}
