/** What the search finds. */

export interface SearchMatch {
  readonly kind: 'api' | 'error' | 'message' | 'concept' | 'lesson' | 'field' | 'kip' | 'page' | 'text' | 'bytes'
  /** An API key or error code, shown before the name. */
  readonly number?: number
  readonly name: string
  /** The indexes of the letters in `name` that match the query. */
  readonly letters: readonly number[]
  /** A short description, shown after the name. */
  readonly about: string
  readonly href: string
  /** The text that Decode is handed. It can have secrets, so it is in no URL. */
  readonly input?: string
  /** For a match in the text: the words around it. Every second piece is a word of the query. */
  readonly excerpt?: readonly string[]
  /** For a nested field whose name its message has more than once. */
  readonly path?: string
  /** For the last row of a list that is cut: the matches that choosing it shows in its place. */
  readonly rest?: readonly SearchMatch[]
  /** Whether it keeps its place, whatever is found in the text. */
  readonly isBeforeText?: boolean
}

/** The heading for each kind of match. Kinds whose best matches rank equally are listed in this order. */
export const KIND_HEADINGS: Readonly<Record<SearchMatch['kind'], string>> = {
  api: 'APIs',
  error: 'Error codes',
  message: 'Error messages',
  concept: 'Types and concepts',
  lesson: 'Lessons and stories',
  field: 'Fields',
  kip: 'KIPs',
  page: 'Reference and manual',
  text: 'Best matches in the text',
  bytes: 'Bytes',
}

export interface Ranked extends SearchMatch {
  /** 0 is an exact match; higher is worse. */
  readonly rank: number
}
