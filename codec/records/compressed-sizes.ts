/** The two sizes of compressed content, in words that say which one is on the wire. */
import { formatCount, formatNumber } from '../bytes/quantities.ts'

/** `131 bytes on the wire, 114 uncompressed`. */
export const formatCompressedSizes = (onWire: number, uncompressed: number): string =>
  `${formatCount(onWire, 'byte')} ${formatAfterWireSize(uncompressed)}`

/** The same without its first two words, for a row whose value is the size on the wire. */
export const formatAfterWireSize = (uncompressed: number): string =>
  `on the wire, ${formatNumber(uncompressed)} uncompressed`
