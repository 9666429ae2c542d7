/** Troubleshooting help for each API: who sends it, its error codes, and what is logged when it fails. */
import { HELP } from './generated/help.ts'

export interface ApiHelp {
  /** Who sends the request, and to whom. */
  readonly sentBy: string
  /** The error codes of the response, the most useful first, with what each means there. */
  readonly errors: readonly { readonly code: number; readonly name: string; readonly why: string }[]
  /** Lines of logs and texts of exceptions, word for word; an ellipsis replaces what varies. */
  readonly logs: readonly {
    readonly text: string
    /** What logs it: `Java client`, `broker`, `librdkafka`. */
    readonly by: string
    readonly why: string
  }[]
}

/** It is empty for an API that Kafka does not have. */
export const apiHelp = (apiKey: number): ApiHelp => HELP[apiKey] ?? { sentBy: '', errors: [], logs: [] }
