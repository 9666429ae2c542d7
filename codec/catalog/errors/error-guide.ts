/** What each error code means, whether it is routine, and why people meet it. It is large: keep it out of first loads. */
import { MEANINGS } from '../meaning-tables.ts'
import { ADMIN_ERRORS } from './admin-errors.ts'
import { CONNECTION_ERRORS } from './connection-errors.ts'
import type { ErrorCause, ErrorNotes, ErrorTable, Routine } from './error-notes.ts'
import { GROUP_ERRORS } from './group-errors.ts'
import { PARTITION_ERRORS } from './partition-errors.ts'
import { PRODUCER_ERRORS } from './producer-errors.ts'
import { QUORUM_ERRORS } from './quorum-errors.ts'
import { SHARE_STREAMS_ERRORS } from './share-streams-errors.ts'

export type { ErrorCause }

export interface ErrorGuide {
  readonly code: number
  readonly name: string
  /** One to three sentences that hold for any API. The first stands alone as a summary. */
  readonly meaning: string
  /** Whether it occurs in a healthy cluster, and clients deal with it by themselves. */
  readonly routine: Routine
  /** Kafka's own flag: the same request can succeed later. */
  readonly isRetriable: boolean
  /** The API in whose response people usually meet it. Undefined if it has none. */
  readonly api?: string
  /** A sentence, if only older releases return it. */
  readonly onlyOlder?: string
  /** At least one, the usual one first. */
  readonly causes: readonly ErrorCause[]
}

const TABLES: readonly ErrorTable[] = [
  ADMIN_ERRORS,
  CONNECTION_ERRORS,
  GROUP_ERRORS,
  PARTITION_ERRORS,
  PRODUCER_ERRORS,
  QUORUM_ERRORS,
  SHARE_STREAMS_ERRORS,
]

const findNotes = (name: string): ErrorNotes | undefined => TABLES.find((table) => name in table)?.[name]

/** Undefined for a code that Kafka does not have. */
export function getErrorGuide(code: number): ErrorGuide | undefined {
  const value = MEANINGS.table('errors')!.values[code]
  const notes = value && findNotes(value.name)
  if (!notes) return undefined
  const { more, routine = 'not-routine', ...rest } = notes
  const meaning = more === undefined ? value.about! : `${value.about!} ${more}`
  return { code, name: value.name, meaning, routine, isRetriable: value.retriable === true, ...rest }
}
