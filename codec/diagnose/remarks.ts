/** Remarks on bytes that decode cleanly: allowed, but not always expected. */
import { ERROR } from '../catalog/api-keys.ts'
import { getApi } from '../catalog/apis.ts'
import { headerVersionOf } from '../frame/header.ts'
import type { Layout } from '../layout/layout.ts'
import { ASTERISK } from '../layout/secrets.ts'
import type { Severity } from '../layout/problem.ts'
import type { Remark, RemarkCode } from './diagnosis.ts'
import { findErrorAsThrottle } from './error-as-throttle.ts'
import { byOffset, remarkOnRecords } from './record-remarks.ts'
import { decodesCleanly, severeProblems } from './severe-problems.ts'
import { isText } from './score/value-scores.ts'

/** Up to this row, every row is checked. */
const MAX_ROWS = 20_000
/** After `MAX_ROWS`, only rows of at least this size are entered. */
const LARGE_ROW_BYTES = 20_000

/** In order of offset, the first of each kind. `expectedId` is the correlation id of a response's request. */
export function remarksOn(layout: Layout, expectedId?: number, checksValues = true): Remark[] {
  const found = new Map<RemarkCode, Remark>()
  const add = (code: RemarkCode, severity: Severity, row: number, expected?: number): void => {
    if (found.has(code)) return
    found.set(code, {
      code,
      severity,
      offset: layout.start(row),
      end: layout.end(row),
      path: layout.path(row),
      ...(expected !== undefined && { expected }),
      ...(code === 'secret' && layout.shape(row).isSuspected === true && { isSuspected: true }),
    })
  }
  const { schema, version } = layout.subject
  const after = (row: number): number =>
    row < MAX_ROWS || layout.end(row) - layout.start(row) >= LARGE_ROW_BYTES ? row + 1 : layout.subtreeEnd(row)
  const id = expectedId === undefined ? -1 : layout.row('header.correlationId')
  if (id >= 0 && layout.value(id) !== expectedId) add('correlation-id', 'warning', id, expectedId)
  const dueHeader = findDueHeaderVersion(layout)
  if (dueHeader !== undefined) add('header-version', 'warning', Math.max(0, layout.row('header')), dueHeader)
  const swapped = checksValues ? findErrorAsThrottle(layout) : undefined
  if (swapped) add('error-as-throttle', 'warning', swapped.row, swapped.errorCode)
  let suspected: number | undefined
  for (let row = 0; row < layout.rowCount; row = after(row)) {
    const { secret, isUnvetted, isSuspected, name, role, words, region } = layout.shape(row)
    // These are masked as a precaution, and are no password in clear text.
    const isPrecaution =
      words === 'sasl.salt' ||
      words === 'sasl.verifier' ||
      (role !== 'field' && (region === 'batch' || region === 'record'))
    const isMasked = secret === true && !isPrecaution && hasClearContent(layout, row)
    if (isMasked && isUnvetted === true) add('unvetted', 'info', row)
    else if (isMasked && isSuspected === true) suspected ??= row
    else if (isMasked) add('secret', 'warning', row)
    if (checksValues && secret !== true && endsInControlBytes(layout, row)) add('control-bytes', 'warning', row)
    if (role !== 'field') continue
    if (schema?.name === 'FetchResponse' && name === 'Records' && layout.value(row) === null)
      add('null-records', 'warning', row)
    if (
      schema?.name === 'ApiVersionsResponse' &&
      name === 'ErrorCode' &&
      layout.value(row) === ERROR.UNSUPPORTED_VERSION
    ) {
      if (version === 0) add('refused', 'info', row)
      else add('refused-as-asked', 'warning', row)
    }
    if (schema?.name === 'ProduceRequest' && name === 'Acks' && layout.value(row) === 0) add('no-answer', 'info', row)
  }
  if (suspected !== undefined) add('secret', 'warning', suspected)
  for (const { code, path, start, severity } of layout.problems) {
    if (code === 'tags-out-of-order') add('tag-order', 'warning', Math.max(0, layout.at(start)))
    if (code === 'partial-batch' && severity === 'info' && severeProblems(layout).length === 0 && /\[0\]$/.test(path))
      add('nothing-whole', 'warning', Math.max(0, layout.row(path)))
  }
  const ofRecords = checksValues && decodesCleanly(layout) ? remarkOnRecords(layout) : []
  return [...found.values(), ...ofRecords].sort(byOffset)
}

/** The header version that the API and version call for, if another was chosen. That of a newer version is not known. */
function findDueHeaderVersion({ subject }: Layout): number | undefined {
  const { side, apiKey, version, readAs, headerVersion, hasHeader } = subject
  const api = hasHeader === true && readAs === undefined && apiKey !== undefined ? getApi(apiKey) : undefined
  if (!api || side === undefined || version === undefined || headerVersion === undefined) return undefined
  const due = headerVersionOf(api, side, version)
  return due === headerVersion ? undefined : due
}

/** False for a null or empty value, and for a secret that was masked when it was saved or shared. */
function hasClearContent(layout: Layout, row: number): boolean {
  const content = layout.content(row)
  const bytes = content === undefined ? layout.bytes.subarray(layout.start(row), layout.end(row)) : content
  return bytes?.some((byte) => byte !== ASTERISK) === true
}

/** Whether a string of a header or body is text with control bytes after it. Tabs and line breaks are ordinary in messages. */
function endsInControlBytes(layout: Layout, row: number): boolean {
  const { code } = layout.shape(row)
  if ((code !== 'string' && code !== 'compactString') || layout.subject.side === undefined) return false
  if (layout.bytes[layout.end(row) - 1]! >= TAB) return false
  const content = layout.content(row)
  const first = content?.findIndex((byte) => !isText(byte)) ?? -1
  return first > 0 && !content!.subarray(first).some(isText)
}

const TAB = 0x09
