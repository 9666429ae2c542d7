/** Keeps the correlation id of the editor's response equal to that of its request. */
import { type Layout, spliceEdit } from '../../../codec/index.ts'
import type { ByteDocument } from '../../document/byte-document.ts'

const CORRELATION_ID = 'header.correlationId'

export function correlationIdOf(layout: Layout): unknown {
  const row = layout.row(CORRELATION_ID)
  return row < 0 ? undefined : layout.value(row)
}

/**
 * A listener for the request's edits that gives the response its correlation id, if they were equal when typing began.
 * Ids that only meet on the way to a longer number stay apart.
 */
export function linkCorrelationIds(getRequest: () => ByteDocument, response: ByteDocument) {
  const wereEqual = new WeakMap<Layout, boolean>()
  return (path: string, before: Layout): void => {
    if (path !== CORRELATION_ID) return
    const { layout } = response.store.getState()
    if (!wereEqual.has(before)) wereEqual.set(before, correlationIdOf(before) === correlationIdOf(layout))
    const value = correlationIdOf(getRequest().store.getState().layout)
    if (wereEqual.get(before) && typeof value === 'number')
      response.follow(spliceEdit(layout, { op: 'set', path, value }))
  }
}
