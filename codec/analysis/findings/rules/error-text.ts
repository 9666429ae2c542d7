/** Where an error code is in its response, what the broker says about it, and its usual causes. */
import { quotedText } from '../../../bytes/visible-text.ts'
import { API, apiName } from '../../../catalog/api-keys.ts'
import { type ErrorCause, getErrorGuide } from '../../../catalog/errors/error-guide.ts'
import { findSetting } from '../../../catalog/settings/client-names.ts'
import type { FrameError } from '../../facts/frame-facts.ts'
import { decodeListedFrame, type ListedFrame } from '../../../conversation/message-body.ts'
import { findField, pathOf } from '../../../layout/find-field.ts'
import type { Client } from '../../model/parties.ts'
import { familyOf, hasSetting, settingOf } from './settings.ts'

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

/** Of Java's clients, only the consumer has a setting for automatic topic creation. */
function lacksAutoCreate(client: Client): boolean {
  const isConsumer =
    client.groupProtocol !== undefined ||
    client.lastSuccess[API.Fetch] !== undefined ||
    client.id.startsWith('consumer-')
  return familyOf(client) === 'java' && !isConsumer
}

/** `a record is larger than the topic allows (max.message.bytes)`. */
function formatCause({ title, settings = [], senses }: ErrorCause, client: Client): string {
  const names = settings.flatMap((name) => {
    const setting = findSetting(name, senses?.at(-1))
    if (!setting) return name
    if (setting === 'autoCreate' && lacksAutoCreate(client)) return []
    return familyOf(client) && hasSetting(client, setting) ? settingOf(client, setting) : []
  })
  const clause = title.replace(/^[A-Z](?=[a-z]* )/, (letter) => letter.toLowerCase())
  return names.length > 0 ? `${clause} (${names.join(', ')})` : clause
}

/** The causes in the error guide that a response of this API can have. None of them has been tested. */
export function adviseOnError({ code }: FrameError, apiKey: number, client: Client): string {
  const guide = getErrorGuide(code)
  if (!guide) return "See the broker's log."
  const causes = guide.causes.filter(({ apis }) => apis?.includes(apiName(apiKey)) ?? true)
  if (causes.length === 0) return guide.meaning
  const listed = causes.map((cause) => formatCause(cause, client)).join('; ')
  return causes.length > 1
    ? `Possible causes: ${listed}.`
    : `Usual cause: ${listed}. ${causes[0]!.detail ?? ''}`.trimEnd()
}
