/** What a conversation writer needs of records: searching them, printing them, and saying what was missed. */
import type { Exchange, Filter } from '../analysis/filter/filter.ts'
import type { FrameList } from '../conversation/frame-list.ts'
import type { Gap } from '../conversation/kafka-stream.ts'
import {
  describeBareWord,
  describeLostTopicNames,
  describeUnnamedTopics,
  RecordNotes,
} from '../analysis/records/record-notes.ts'
import { type RecordFrame, RecordReader, toRecordFrame } from '../analysis/records/record-reader.ts'
import { searchRecords } from '../analysis/records/record-terms.ts'
import { recordToText } from './record-lines.ts'

interface Frame {
  readonly index: number
  readonly bytes: Uint8Array
  readonly gaps: readonly Gap[]
}

export class WriterRecords {
  readonly reader: RecordReader
  readonly #saved = new RecordReader({ ignoresTransactions: true })
  readonly notes = new RecordNotes()

  constructor(
    readonly list: FrameList,
    showSecrets: boolean | undefined,
  ) {
    this.reader = new RecordReader({ showSecrets, ignoresTransactions: true })
  }

  learn(frame: Frame): void {
    this.reader.learn(this.#toRecordFrame(frame))
  }

  learnSaved(frame: Frame): void {
    this.#saved.learn(this.#toRecordFrame(frame))
  }

  search(frames: readonly Frame[]): Exchange['someRecord'] {
    return searchRecords(this.reader, () => frames.map(this.#toRecordFrame), this.notes)
  }

  /** An indented line for each record. With `isSearched`, the filter has counted what is wrong with them. */
  format(frames: readonly Frame[], isSearched: boolean): string {
    const notes = isSearched ? undefined : this.notes
    return Array.from(this.reader.read(frames.map(this.#toRecordFrame), notes?.addFault), (record) => {
      if (record.key?.match === 'fits') notes?.addFault('guessed-schema')
      if (record.value?.match === 'fits') notes?.addFault('guessed-schema')
      return `    ${recordToText(record)}\n`
    }).join('')
  }

  listNotes(filter: Filter, hasMatches: boolean, schemaAdvice: string | undefined): string[] {
    return [
      ...this.notes.format(schemaAdvice),
      ...describeUnnamedTopics(filter.usesTopics === true ? [...this.reader.unnamedIds] : []),
      ...describeLostTopicNames(this.reader, this.#saved),
      ...(hasMatches ? [] : describeBareWord(filter)),
    ]
  }

  readonly #toRecordFrame = ({ index, bytes, gaps }: Frame): RecordFrame => toRecordFrame(this.list, index, bytes, gaps)
}
