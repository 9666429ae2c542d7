/** Words the tap's warnings of malformed frames: one for each mistake, with its cause. */
import {
  apiName,
  endpointsOf,
  entriesOf,
  FactReader,
  findSwallowedExchange,
  formatReaction,
  type FrameList,
  int32At,
  MalformedFrames,
  mayFit,
  specOf,
  SWALLOWED_SIZE,
  TopicIndex,
  withShortPaths,
} from '../../codec/index.ts'

/** Further mistakes are only marked in their lines. */
const MAX_WARNINGS = 100

export class MalformedWarnings {
  readonly #reader: FactReader
  readonly #frames: MalformedFrames
  readonly #told = new Set<string>()

  constructor(private readonly list: FrameList) {
    // The list's own topics are named at the pace of the output.
    this.#reader = new FactReader(list, new TopicIndex())
    this.#frames = new MalformedFrames(list)
  }

  /** Consumes the next frame of the list. Undefined unless it has a new mistake. */
  check(index: number, bytes: Uint8Array): string | undefined {
    const { list } = this
    this.#frames.take(index, bytes)
    // Forwarding waits for this, so the reader gets only the suspects.
    const isSound = int32At(bytes, 0) + 4 === bytes.length && mayFit(bytes, specOf(list, index, bytes))
    if (isSound || this.#told.size === MAX_WARNINGS || !this.#reader.read(index, bytes).isMalformed) return undefined
    const mistake = this.#frames.identify(index, bytes)
    if (this.#told.has(mistake.id)) return undefined
    this.#told.add(mistake.id)
    const found = mistake.found ?? this.#frames.describe(index, bytes)
    const { layout, assessment } = found
    const text = withShortPaths(found.text, layout)
    const { client, broker } = endpointsOf(list.connections[list.connection(index)]!)
    const [sender, side] = list.isResponse(index) ? [broker, 'response'] : [client, 'request']
    const reaction = entriesOf(assessment, 'problem').find((one) => one.reaction)?.reaction
    const isHarmless = reaction?.kind === 'tolerated' && !assessment.isMisread
    return [
      `${isHarmless ? 'Note' : 'Warning'}: ${sender} sent a malformed ${apiName(list.apiKey(index), list.version(index))} v${list.version(index)} ${side}.`,
      findSwallowedExchange(list, index, layout) < 0 ? text : SWALLOWED_SIZE,
      ...(reaction ? [formatReaction(reaction, assessment.isMisread)] : []),
    ].join(' ')
  }
}
