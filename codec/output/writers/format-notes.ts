/** Sentences on what an output format could not hold. */
import { formatQuantity } from '../../bytes/quantities.ts'

export const describeLeftOutFrames = (count: number): string =>
  `Left out ${formatQuantity(count, 'incomplete frame')}, because raw bytes cannot mark what is missing. JSON Lines and pcapng can.`

export const describeLateCloses = (count: number): string =>
  `"closed" is missing for ${formatQuantity(count, 'connection')} whose last line was already printed.`
