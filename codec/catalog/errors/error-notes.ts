/** The form of the tables of errors. An error's name and first sentence are in meanings.json. */
import type { Setting } from '../settings/client-names.ts'
import type { KafkaClient } from '../settings/client-setting.ts'

export type Routine = 'routine' | 'often-routine' | 'not-routine'

export interface ErrorCause {
  /** Without a full stop. */
  readonly title: string
  readonly detail?: string
  /** By the names of the Java client or the broker. `settingIn` translates them. */
  readonly settings?: readonly string[]
  /** Which are meant, where one setting of the Java client is several in others. */
  readonly senses?: readonly Setting[]
  /** The APIs whose responses can have this cause; by default all. None if the client reports the error by itself. */
  readonly apis?: readonly string[]
  /** Words to look for in each client's log. */
  readonly clues?: Readonly<Partial<Record<KafkaClient, string>>>
}

export interface ErrorNotes {
  /** Continues the sentence in meanings.json. */
  readonly more?: string
  /** By default, it is not. */
  readonly routine?: Routine
  readonly api?: string
  readonly onlyOlder?: string
  readonly causes: readonly ErrorCause[]
}

/** By the error's name. */
export type ErrorTable = Readonly<Record<string, ErrorNotes>>
