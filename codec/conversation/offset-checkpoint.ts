/** Reads the files in which a broker notes an offset for each partition, such as `replication-offset-checkpoint`. */
import { textInBytes } from '../input/file/text-in-bytes.ts'

/** The offsets by partition, such as `orders-0`. A version and a count precede the lines of topic, partition and offset. */
export function parseOffsetCheckpoint(bytes: Uint8Array): Map<string, number> {
  const lines = textInBytes(bytes, true)!.matchAll(/^[ \t]*(\S+) (\d+) (\d{1,15})[ \t]*$/gm)
  return new Map([...lines].map(([, topic, partition, offset]) => [`${topic!}-${partition!}`, Number(offset)]))
}
