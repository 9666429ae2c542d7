/** The texts that are not stored, with their secrets masked, in sessionStorage, so that they outlast a reload of their tab. */
import { base64Decode, base64Encode } from '../../../../codec/index.ts'
import { newId } from '../../../document/stored-documents.ts'

const KEY_PREFIX = 'wirescope.text.1 '
/** sessionStorage holds about five million characters. */
export const MAX_TAB_TEXT_LENGTH = 2_000_000
/** A record that was written later than these names another tab's text, or none. */
const MAX_EARLIER_IDS = 20

interface Entry<Content> {
  /** Each record names the text that went with it. The newest is first: its record's write can be lost with the page. */
  readonly ids: readonly string[]
  readonly content: Content
}

function toJson(_: string, value: unknown): unknown {
  if (value instanceof Uint8Array) return { $bytes: base64Encode(value) }
  if (typeof value === 'bigint' || Number.isNaN(value)) return { $number: String(value) }
  return value instanceof Map ? { $map: [...value] } : value
}

function fromJson(_: string, value: { $bytes?: string; $number?: string; $map?: [string, string][] } | null): unknown {
  if (value?.$bytes !== undefined) return base64Decode(value.$bytes)
  if (value?.$number !== undefined) return value.$number === 'NaN' ? NaN : BigInt(value.$number)
  return value?.$map ? new Map(value.$map) : value
}

/** The oldest first, because an id begins with its time. */
const listKeys = (): string[] =>
  Object.keys(sessionStorage)
    .filter((key) => key.startsWith(KEY_PREFIX))
    .sort()

/** The text of one document. Storage can be forbidden or full, and then it has none. */
export class TabText<Content> {
  #ids: readonly string[] = []

  /** Returns the id for the record; undefined if there is no room, even without this tab's older texts. */
  write(content: Content): string | undefined {
    const ids = [newId(), ...this.#ids.slice(0, MAX_EARLIER_IDS)]
    const json = JSON.stringify({ ids, content } satisfies Entry<Content>, toJson)
    this.remove()
    this.#ids = ids
    if (json.length > 2 * MAX_TAB_TEXT_LENGTH) return undefined
    try {
      // Each failed attempt makes room by removing the oldest text.
      for (const older of [...listKeys(), undefined])
        try {
          sessionStorage.setItem(KEY_PREFIX + ids[0]!, json)
          return ids[0]
        } catch {
          if (older !== undefined) sessionStorage.removeItem(older)
        }
    } catch {
      // Forbidden.
    }
    return undefined
  }

  /** Continues the text that a record names. `isAhead` says that it has changes which that record lacks. */
  read(id: string): { readonly content: Content; readonly isAhead: boolean } | undefined {
    try {
      for (const key of listKeys()) {
        const json = sessionStorage.getItem(key)!
        if (!json.slice(0, json.indexOf(']')).includes(`"${id}"`)) continue
        const { ids, content } = JSON.parse(json, fromJson) as Entry<Content>
        this.#ids = ids
        return { content, isAhead: ids[0] !== id }
      }
    } catch {
      // Forbidden.
    }
    return undefined
  }

  remove(): void {
    try {
      if (this.#ids[0] !== undefined) sessionStorage.removeItem(KEY_PREFIX + this.#ids[0])
    } catch {
      // Forbidden.
    }
  }
}
