/** Remembers for which pasted text the user last added a schema. The tab stores only a checksum, since the text can have secrets. */
import { crc32c, utf8Encode } from '../../../codec/index.ts'

const KEY = 'wirescope.schemas-for-paste.1'

const checksumOf = (text: string): string => (text === '' ? '' : crc32c(utf8Encode(text)).toString(16))

function readChecksum(): string {
  try {
    return sessionStorage.getItem(KEY) ?? ''
  } catch {
    return ''
  }
}

let checksum = readChecksum()

export const areGivenFor = (text: string): boolean => checksum !== '' && checksum === checksumOf(text)

export function markGivenFor(text: string): void {
  checksum = checksumOf(text)
  try {
    sessionStorage.setItem(KEY, checksum)
  } catch {
    // Without storage, it holds until a reload.
  }
}
