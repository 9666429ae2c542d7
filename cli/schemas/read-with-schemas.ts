/** Reads inputs so that each frame reaches its sink only after the registry was asked for its schemas. */
import { FactReader, type RecordFrame, toRecordFrame } from '../../codec/index.ts'
import { afterEach, readInputs } from '../input/read-inputs.ts'
import type { SchemaSupply } from './schema-supply.ts'

export async function readWithSchemas(
  supply: SchemaSupply,
  ...[inputs, list, io, options]: Parameters<typeof readInputs>
): Promise<void> {
  if (!supply.registry) return readInputs(inputs, list, io, options)
  const { sink, onClose, follow } = options
  const frames: RecordFrame[] = []
  const reader = new FactReader(list)
  const deferred: (() => void)[] = []
  const release = async (): Promise<void> => {
    await supply.fetchFor(frames.splice(0), reader.topics)
    for (const call of deferred.splice(0)) call()
  }
  await readInputs(inputs, list, io, {
    ...options,
    sink: (index, bytes, gaps) => {
      const copy = bytes.slice()
      frames.push(toRecordFrame(list, index, copy, gaps))
      if (reader.canNameTopics(index)) reader.learn(frames.at(-1)!)
      deferred.push(() => sink?.(index, copy, gaps))
    },
    onClose: (connection) => deferred.push(() => onClose?.(connection)),
    follow: (chunks) => afterEach(release)(follow?.(chunks) ?? chunks),
  })
  await release()
}
