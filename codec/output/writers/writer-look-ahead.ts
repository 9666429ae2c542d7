/** Gives a conversation writer what only later frames say, if its input can be read twice: closes, topic names and ends of transactions. */
import { type TopicIndex, topicIndexOf } from '../../analysis/facts/topic-index.ts'
import type { Connection, FrameList } from '../../conversation/frame-list.ts'
import type { LookAhead } from '../../sources/look-ahead.ts'
import type { ConversationWriter } from './conversation-writer.ts'

export class WriterLookAhead {
  readonly #writer: ConversationWriter
  readonly #topics: TopicIndex
  readonly #lookAhead: LookAhead | undefined
  /** The closed connections, by their last frame. */
  #lastFrames: ReadonlyMap<number, Connection> | undefined

  constructor(writer: ConversationWriter, list: FrameList, lookAhead: LookAhead | undefined) {
    this.#writer = writer
    this.#topics = topicIndexOf(list)
    this.#lookAhead = lookAhead
    if (lookAhead) writer.expectLookAhead()
  }

  /** Call it before the first frame. A connection can close long after its last frame, whose JSON line says so. */
  async findCloses(): Promise<void> {
    if (!this.#lookAhead || this.#writer.format !== 'jsonl') return
    const { list, isWhole } = await this.#lookAhead({
      topics: this.#topics,
      onFrame: this.#writer.learnEndings,
      onlyCaptures: true,
    })
    const last = new Map<Connection, number>()
    for (let index = 0; index < list.length; index++) last.set(list.connections[list.connection(index)]!, index)
    this.#lastFrames = new Map(
      [...last].flatMap(([connection, index]) => (connection.closed ? [[index, connection] as const] : [])),
    )
    if (isWhole) this.#writer.resumeWithEndings()
  }

  /** Call it when the writer has taken a frame. */
  closeAfter(frame: number): void {
    const ended = this.#lastFrames?.get(frame)
    if (ended) this.#writer.close(ended)
  }

  /** Call it between chunks. */
  readonly findNames = async (): Promise<void> => {
    if (!this.#writer.isWaiting) return
    await this.#lookAhead?.({ topics: this.#topics, onFrame: this.#writer.learnEndings })
    this.#writer.resumeWithEndings()
  }
}
