/** Finds message schemas by the name of a message or of its API. */
import type { MessageSchema, Side } from '../codec/index.ts'
import { getMessage, listMessages, messageOf, SIDES } from '../codec/index.ts'
import { findApi } from './arguments.ts'

/**
 * The message with this name in any case, or the two messages of an API by its name or key. Throws UsageError if there
 * is neither.
 */
export function findMessages(name: string, side?: Side): readonly MessageSchema[] {
  const lower = name.toLowerCase()
  const exact = listMessages().find((info) => info.name.toLowerCase() === lower)
  if (exact) return [getMessage(exact.name)]
  const { api, side: own = side } = findApi(name)
  return (own === undefined ? SIDES : [own]).map((one) => messageOf(api, one))
}
