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

/** The help for an API of the catalog. */
export function apiHelp(apiKey: number): ApiHelp {
  const help = HELP[apiKey]
  if (!help) throw new RangeError(`There is no API with the key ${String(apiKey)}`)
  return help
}
