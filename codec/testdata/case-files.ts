/**
 * Reads the cases: small inputs from real reports, each with the expected result; README.md beside this file describes
 * them.
 */
import { readFileSync } from 'node:fs'
import { listFolder } from '../../cli/process/folders.ts'

/** One reported input, and what a tool should show for it. */
export interface CaseFile {
  readonly id: string
  readonly kind: 'frame' | 'batch' | 'value' | 'text-paste' | 'malformed' | 'stream'
  /** The text form of `input`, as a paste: `hex`, `xxd`, `python-bytes`. */
  readonly form: string
  /** The format as in `decodeAs`; `none` where a tool must recognise it. */
  readonly layout: string
  /** The choice of a user. For a response: the version of its request. */
  readonly context: {
    readonly side: 'request' | 'response'
    readonly apiKey?: number
    readonly version?: number
  } | null
  readonly input: string
  readonly expect: CaseExpectation
}

export interface CaseExpectation {
  /** The bytes in `input`; null if there are none. */
  readonly byteCount: number | null
  readonly hex: string | null
  /** Whether a strict read with this context uses all bytes; checksums do not count. Null where there is no context. */
  readonly decodesCleanly: boolean | null
  /** The highest severity. */
  readonly severity: 'none' | 'info' | 'warning' | 'incomplete' | 'error'
  readonly fields: readonly CaseField[]
  readonly checks?: readonly CaseCheck[]
  /** Where a strict read from left to right stops; null where it does not stop, `any` where it depends on the reader. */
  readonly breaksAt?: CaseLocation | 'any' | null
  /** The same in a records field of a frame that is correct otherwise. */
  readonly breaksInRecords?: CaseLocation
  /** Where the mistake really is, and what the output must say about it. */
  readonly rootCause?: CaseLocation & { readonly convey: readonly string[] }
  /** Another explanation that fits. */
  readonly alternative?: { readonly headerVersion: number; readonly decodesCleanly: boolean }
  /** The bytes after one of the fixes that are offered. */
  readonly fixedHex?: string
  /** What no output of the CLI may contain, as text, in hexadecimal or in base64. */
  readonly secrets?: readonly string[]
  readonly edit?: {
    readonly path: string
    readonly newValue: string | null
    readonly resultHex: string
    readonly changedOffsets?: readonly number[]
  }
  readonly frames?: readonly Readonly<Record<string, number | string>>[]
  /** Numbers and names that the output must contain, in any wording and in upper or lower case. */
  readonly convey: readonly string[]
  /** What the output must not contain. */
  readonly avoid?: readonly string[]
}

/** A field; bytes are text where they are plain text, otherwise hex. */
export interface CaseField {
  readonly path: string
  readonly value: number | string | boolean | null | readonly number[]
  readonly offset: number
  readonly length: number
  readonly offsetIn?: 'decompressed'
}

export interface CaseCheck {
  readonly path: string
  readonly offset: number
  readonly stored: string
  readonly computed: string
}

export interface CaseLocation {
  readonly offset?: number
  readonly path?: string
  /** For a text that is not bytes: the character. */
  readonly inputChar?: number
}

/** All cases, by id. `text-forms` has those that are about forms of text, without the earlier ones. */
export function caseFiles(name: 'bug-reports' | 'text-forms' = 'bug-reports'): CaseFile[] {
  const folder = new URL(`paste/${name}/`, import.meta.url)
  return listFolder(folder).map((file) => JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as CaseFile)
}