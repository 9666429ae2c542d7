/** The two sizes of compressed content, in words that say which one is on the wire. */
import { formatCount, formatNumber } from '../bytes/quantities.ts'

/** `131 bytes on the wire, 114 uncompressed`. Unless the content `isWhole`, its size is a minimum. */
export const formatCompressedSizes = (onWire: number, uncompressed: number, isWhole = true): string =>
  `${formatCount(onWire, 'byte')} ${formatAfterWireSize(uncompressed, isWhole)}`

/** The same without its first two words, for a row whose value is the size on the wire. */
export function formatAfterWireSize(uncompressed: number, isWhole = true): string {
  if (!isWhole && uncompressed === 0) return 'on the wire, too few to decompress'
  return `on the wire, ${isWhole ? '' : 'at least '}${formatNumber(uncompressed)} uncompressed`
}
