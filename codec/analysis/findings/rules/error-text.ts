/** Where an error code is in its response, what the broker says about it, and what it means. */
import { quotedText } from '../../../bytes/visible-text.ts'
import { getErrorGuide } from '../../../catalog/errors/error-guide.ts'
import type { FrameError } from '../../facts/frame-facts.ts'
import { decodeListedFrame, type ListedFrame } from '../../../conversation/message-body.ts'
import { findField, pathOf } from '../../../layout/find-field.ts'
import type { ErrorSeries } from './error-series.ts'
import { hasSetting, settingOf } from './settings.ts'

const MAX_MESSAGE_LENGTH = 400

/** `quote` is empty, or a sentence with a leading space. */
export function locateError(
  frame: ListedFrame,
  code: number,
): { readonly path: string | undefined; readonly quote: string } {
  const layout = decodeListedFrame(frame)
  const row = findField(layout, /errorcode$/i, (value) => value === code)
  const parent = row < 0 ? 0 : layout.parent(row)
  // In a Produce response, the message of the first bad record comes before that of the partition, and says more.
  const message = findField(
    layout,
    /errormessage$/i,
    (value, at) => at > parent && at < layout.subtreeEnd(parent) && Boolean(value),
  )
  const text = message < 0 ? '' : (layout.value(message) as string).replace(/\.$/, '')
  return { path: pathOf(layout, row), quote: text && ` The broker says: ${quotedText(text, MAX_MESSAGE_LENGTH)}.` }
}

/** What the code itself says. Its usual causes stay in the error guide, because nothing here has tested them. */
export const explainError = ({ code }: FrameError): string => getErrorGuide(code)?.meaning ?? "See the broker's log."

/** Milliseconds since 1970 have 13 digits. Seconds have 10, and microseconds 16. */
const OTHER_TIME_UNIT = /\bTimestamp (?:\d{10}|\d{15,})\b/

/** A cause that the rejected batches or the broker's message show; otherwise empty. */
export function findErrorCause({ client, error: { name }, rejected, quote }: ErrorSeries): string {
  if (name === 'INVALID_TIMESTAMP' && OTHER_TIME_UNIT.test(quote))
    return 'By its number of digits, the timestamp is not in milliseconds.'
  if (name !== 'MESSAGE_TOO_LARGE' || rejected.length === 0) return ''
  if (rejected.some(({ records }) => records === 1))
    return 'A single record is too large, so smaller batches do not help.'
  const lower = hasSetting(client, 'batchSize') ? `lower ${settingOf(client, 'batchSize')}` : 'send smaller batches'
  return `Each rejected batch has several records. If every record fits, ${lower}.`
}
