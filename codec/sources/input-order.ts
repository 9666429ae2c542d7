/** The order in which several files are read. */
import { compareNames } from '../bytes/lists.ts'
import { FrameList } from '../conversation/frame-list.ts'
import { inStoredOrder, storedKind } from './log/stored-files.ts'
import type { PacketSink, SourceInput } from './source.ts'
import { detectSource } from './sources.ts'
import { ignoreUnreadable } from './unreadable-files.ts'

export interface OrderedInputs<Input> {
  /** By the time of the first packet. Names are no guide: `tcpdump -W` overwrites files in a ring. */
  readonly captures: readonly Input[]
  /** Files of a broker, by partition and offset. */
  readonly stored: readonly Input[]
  /** All other inputs, in the order in which they were given. */
  readonly others: readonly Input[]
}

/** `open` gives the start of an input, or undefined if it can be read only once. It is read up to the first packet. */
export async function orderInputs<Input extends Pick<SourceInput, 'name' | 'path'>>(
  inputs: readonly Input[],
  open: (input: Input) => SourceInput['chunks'] | undefined,
): Promise<OrderedInputs<Input>> {
  const captures: { readonly input: Input; readonly start: number }[] = []
  const others: Input[] = []
  const pathOf = ({ name, path }: Input): string => path ?? name
  for (const input of inputs.filter((one) => storedKind(pathOf(one)) === undefined)) {
    const chunks = open(input)
    const start = chunks && (await readStartTime({ name: input.name, chunks }).catch(ignoreUnreadable))
    if (start === undefined) others.push(input)
    else captures.push({ input, start })
  }
  captures.sort((a, b) => a.start - b.start || compareNames(a.input.name, b.input.name))
  // By its space, `orders-0 (1)` would come before `orders-0`, and take its name.
  const keyOf = (input: Input): string => pathOf(input).replace(/ (?=\(\d+\)[/\\])/g, 'z')
  const ranks = new Map(inStoredOrder(inputs.map(keyOf)).map((path, rank) => [path, rank]))
  const stored = inputs
    .map((input) => ({ input, rank: ranks.get(keyOf(input)) ?? -1 }))
    .filter(({ rank }) => rank >= 0)
    .sort((a, b) => a.rank - b.rank)
    .map(({ input }) => input)
  return { captures: captures.map(({ input }) => input), stored, others }
}

/** The time of the first packet; undefined if the input is not a capture. */
async function readStartTime(input: SourceInput): Promise<number | undefined> {
  const list = new FrameList()
  const sink: PacketSink = { hasStart: false, addPacket: () => undefined, nameHost: () => undefined }
  const iterator = input.chunks[Symbol.asyncIterator]()
  const next = async (): Promise<IteratorResult<Uint8Array>> =>
    sink.hasStart ? { done: true, value: undefined } : iterator.next()
  try {
    const { source, chunks } = await detectSource({ ...input, chunks: { [Symbol.asyncIterator]: () => ({ next }) } })
    await source.readPackets?.({ ...input, chunks }, list, {}, sink)
    return source.readPackets && list.start
  } finally {
    await iterator.return?.()
  }
}
