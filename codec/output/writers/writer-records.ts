/** What a conversation writer needs of records: searching them, printing them, and saying what was missed. */
import { FactReader } from '../../analysis/facts/fact-reader.ts'
import { TopicIndex, topicIndexOf } from '../../analysis/facts/topic-index.ts'
import type { Exchange, Filter } from '../../analysis/filter/filter.ts'
import type { FrameList } from '../../conversation/frame-list.ts'
import type { Gap } from '../../conversation/kafka-stream.ts'
import {
  describeBareWord,
  describeLostTopicNames,
  describeUnnamedTopics,
  type RecordNotes,
} from '../../analysis/filter/record-notes.ts'
import { type RecordFrame, toRecordFrame } from '../../analysis/facts/record-frame.ts'
import { RecordReader, type RecordReaderOptions } from '../../analysis/records/record-reader.ts'
import { searchRecords } from '../../analysis/filter/record-terms.ts'
import { recordToText } from './record-lines.ts'

interface Frame {
  readonly index: number
  readonly bytes: Uint8Array
  readonly gaps: readonly Gap[]
}

/** How to supply what is missing, a sentence each. */
interface NoteAdvice {
  readonly schemas: string | undefined
  readonly topics: string | undefined
}

interface RecordSearch {
  readonly someRecord: NonNullable<Exchange['someRecord']>
  isUsed: boolean
}

export class WriterRecords {
  readonly reader: RecordReader
  /** Reads only the frames that are written, so it knows what a reader of the output will know. */
  readonly #saved: FactReader

  constructor(
    readonly list: FrameList,
    readonly notes: RecordNotes,
    { showSecrets, decompressors }: Omit<RecordReaderOptions, 'schemas'>,
  ) {
    this.reader = new RecordReader({ showSecrets, decompressors, topics: topicIndexOf(list) })
    this.#saved = new FactReader(list, new TopicIndex())
  }

  /** Learns how transactions end. */
  learn(frame: Frame): void {
    this.reader.learn(this.toRecordFrame(frame))
  }

  learnSaved(frame: Frame): void {
    this.#saved.learn(this.toRecordFrame(frame))
  }

  learnPrefixes(frames: readonly Frame[]): void {
    for (const frame of frames) this.reader.learnPrefixes(this.toRecordFrame(frame))
  }

  search(frames: readonly Frame[]): RecordSearch {
    const someRecord = searchRecords(this.reader, () => frames.map(this.toRecordFrame), this.notes)
    const search: RecordSearch = {
      isUsed: false,
      someRecord: (test, decodes) => {
        search.isUsed = true
        return someRecord(test, decodes)
      },
    }
    return search
  }

  /** An indented line for each record. With `isSearched`, the filter has already counted their problems. */
  format(frames: readonly Frame[], isSearched: boolean): string {
    const notes = isSearched ? undefined : this.notes
    return Array.from(this.reader.read(frames.map(this.toRecordFrame), notes?.addFault), (record) => {
      if (record.key?.match === 'fits') notes?.addFault('guessed-schema')
      if (record.value?.match === 'fits') notes?.addFault('guessed-schema')
      this.notes.masks.addShown(record)
      return `    ${recordToText(record)}\n`
    }).join('')
  }

  /** `missedIds` had no name when their exchanges were filtered. */
  listNotes(filter: Filter, hasMatches: boolean, missedIds: readonly string[], advice: NoteAdvice): string[] {
    return [
      ...this.notes.format(advice.schemas),
      ...describeUnnamedTopics(filter.usesTopics === true ? missedIds : [], advice.topics),
      ...describeLostTopicNames(this.reader.topics, this.#saved.topics),
      ...(hasMatches ? [] : describeBareWord(filter)),
    ]
  }

  readonly toRecordFrame = ({ index, bytes, gaps }: Frame): RecordFrame => toRecordFrame(this.list, index, bytes, gaps)
}
