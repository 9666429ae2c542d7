/** The connections that closed or failed, as far as a diagram shows them. */
import type { Connection } from '../../conversation/frame-list.ts'
import { portOf } from '../../net/byte-stream.ts'
import type { ConversationAnalysis } from '../analysis.ts'
import { foldKindOf } from '../changes/changes.ts'
import { nameAlert } from '../findings/rules/tls.ts'
import type { Lanes } from './lanes.ts'

/** Ports below are those of other services, which a capture can have too. */
const MIN_PORT = 1024

/** Why it never carried a request, if it failed. */
export function failureOf({ failure, tls }: Connection): string | undefined {
  if (failure !== undefined) return failure === 'refused' ? 'Connection refused' : 'Connection attempt unanswered'
  if (tls?.problem === 'handshake-failed')
    return `TLS handshake failed${tls.failure ? `: ${nameAlert(tls.failure)}` : ''}`
  return tls?.problem === 'handshake-unfinished' ? 'TLS handshake unanswered' : undefined
}

/** When it failed or closed; undefined if it did neither, or is not Kafka's. */
export function endTimeOf(connection: Connection): number | undefined {
  const { failure, closed, time = 0, names, protocol, clientId, isSilent } = connection
  if (failureOf(connection) !== undefined)
    return portOf(names[1 - (connection.client ?? 0)]!) < MIN_PORT ? undefined : failure ? time : (closed?.time ?? time)
  const isKafka = protocol === undefined ? clientId !== undefined : isSilent === true && closed?.by === 'broker'
  return isKafka ? closed?.time : undefined
}

export const endTitle = (connection: Connection): string =>
  failureOf(connection) ??
  `${connection.closed?.reset === true ? 'Reset' : 'Closed'} by the ${connection.closed?.by === 'broker' ? 'broker' : 'client'}`

/** Whether the client closed it while it waited for a response to something other than a poll. */
export function isClosedWhileWaiting({ notes, list }: ConversationAnalysis, { index }: Connection): boolean {
  const { parties } = notes.model
  const request = parties.oldestPending(parties.sessionOf(index))
  return request >= 0 && foldKindOf(list.apiKey(request)) === undefined
}

/** Clients close idle and bootstrap connections all the time. This keeps only the close that leaves a client without any. */
export function withoutRoutineCloses(
  analysis: ConversationAnalysis,
  lanes: Lanes,
  ends: readonly Connection[],
): Connection[] {
  const { list, notes } = analysis
  const clientOf = ({ index }: Connection): object => notes.model.parties.sessionOf(index).party
  const lastEnd = new Map<object, number>()
  for (const connection of list.connections) {
    if (connection.clientId === undefined) continue
    const time = connection.closed?.time ?? Infinity
    lastEnd.set(clientOf(connection), Math.max(time, lastEnd.get(clientOf(connection)) ?? 0))
  }
  return ends.filter(
    (connection) =>
      connection.closed?.by !== 'client' ||
      failureOf(connection) !== undefined ||
      isClosedWhileWaiting(analysis, connection) ||
      (!lanes.isFromBroker(connection.index) && connection.closed.time === lastEnd.get(clientOf(connection))),
  )
}
