/** Passes the names of topics from frame to frame of a paste. Few pastes need it, so it loads on demand. */
import { FactReader, FrameList } from '../../codec/index.ts'
import type { FoundFrame } from './paste-types.ts'

/** Gives the other frames what those at the indices in `naming` say of their topics, whichever come first. */
export function withTopics(frames: readonly FoundFrame[], naming: ReadonlySet<number>): readonly FoundFrame[] {
  const reader = new FactReader(new FrameList())
  // The values of a malformed frame can be misread.
  for (const index of naming) if (frames[index]!.worst !== 'error') reader.learn(frames[index]!)
  const topics = { names: reader.topics.names, partitionCounts: reader.topics.partitionCounts }
  return frames.map((frame, index) => (naming.has(index) ? frame : { ...frame, topics }))
}
