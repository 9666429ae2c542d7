/** Reads captures into the plain objects that the CLI prints as JSON. */
import { firstFrameOf } from '../analysis/outcome.ts'
import { Inspection } from '../analysis/summary/inspection.ts'
import { summarise as summariseInspection, type Summary } from '../analysis/summary/summary.ts'
import { type CaveatCounts, type Coverage, describeChecked, isNothingRead } from '../conversation/coverage.ts'
import { ConversationWriter } from '../output/writers/conversation-writer.ts'
import { LinePairs } from '../output/writers/line-pairs.ts'
import type { ExchangePair, RecordLine } from '../output/writers/line-types.ts'
import { formatRecord } from '../output/writers/record-lines.ts'
import { RecordListing } from '../output/writers/record-listing.ts'
import { WriterLookAhead } from '../output/writers/writer-look-ahead.ts'
import { loadCodecs } from '../records/decompress.ts'
import { IDLE_MS } from '../sources/live-chunks.ts'
import { type CaptureInput, type CaptureOptions, CaptureReading } from './capture-reading.ts'

/** Can be iterated once. `coverage` and `notes` are about the input so far, and are complete after the loop. */
export interface CaptureItems<Item> extends AsyncIterable<Item> {
  /** How much was read, and how much is truncated, encrypted, corrupt, guessed or skipped. */
  readonly coverage: Coverage
  /** What the CLI prints on standard error. Empty if everything was read. */
  readonly notes: readonly string[]
}

const SCHEMA_ADVICE = 'The CLI and the site decode them with their schemas.'

/** The requests with their responses, each as a line of `wirescope frames --format jsonl`, as the exchanges end. */
export function readExchanges(input: CaptureInput, options: CaptureOptions = {}): CaptureItems<ExchangePair> {
  const reading = new CaptureReading(input, options)
  const { list, filter, showSecrets, lookAhead } = reading
  const writer = new ConversationWriter(list, {
    format: 'jsonl',
    filter,
    showSecrets,
    waitsForNames: !!lookAhead,
    holdsLastLine: true,
  })
  const ahead = new WriterLookAhead(writer, list, lookAhead)
  const pairs = new LinePairs(list)
  async function* read(): AsyncGenerator<ExchangePair, void> {
    await loadCodecs()
    await ahead.findCloses()
    const steps = reading.steps({
      sink: (index, bytes, gaps) => {
        writer.take(index, bytes, gaps)
        ahead.closeAfter(index)
      },
      onClose: writer.close,
    })
    for await (const step of steps) {
      await ahead.findNames()
      if (step === 'idle') {
        writer.wait(IDLE_MS)
        writer.release()
      }
      yield* pairs.join(writer.drainLines())
      reading.dropOldFrames()
    }
    writer.end()
    yield* pairs.join(writer.drainLines())
    yield* pairs.end()
  }
  const listNotes = (): string[] => [...writer.describeLateCloses(), ...writer.listNotes(SCHEMA_ADVICE)]
  return withReport(read(), reading, () => writer.caveats, listNotes)
}

/** The records, each as a line of `wirescope records --format jsonl`. One that is produced and fetched appears twice. */
export function readRecords(input: CaptureInput, options: CaptureOptions = {}): CaptureItems<RecordLine> {
  const reading = new CaptureReading(input, options)
  const { list, filter, showSecrets, lookAhead } = reading
  const listing = new RecordListing(list, { filter, showSecrets, lookAhead })
  async function* drain(isEnd: boolean): AsyncGenerator<RecordLine, void> {
    for (const record of listing.match(await listing.drain(isEnd))) {
      const json = formatRecord(record, 'jsonl', listing.originOf(record))
      listing.notes.addDecoded(record)
      yield JSON.parse(json) as RecordLine
    }
  }
  async function* read(): AsyncGenerator<RecordLine, void> {
    await loadCodecs()
    for await (const step of reading.steps({ sink: listing.scan.add, onClose: listing.scan.end })) {
      if (step === 'idle') listing.scan.wait(IDLE_MS)
      yield* drain(false)
      reading.dropOldFrames((frame) => listing.dropBefore(frame))
    }
    yield* drain(true)
  }
  return withReport(
    read(),
    reading,
    () => listing.notes.counts,
    () => listing.listNotes(SCHEMA_ADVICE),
  )
}

/** The JSON of `wirescope summary`. With a filter, it has the figures and findings of the exchanges that match. `notes` says what was not read. */
export async function summarise(
  input: CaptureInput,
  options: CaptureOptions = {},
): Promise<Summary & { readonly notes: readonly string[] }> {
  const reading = new CaptureReading(input, options)
  const { list, filter, showSecrets, lookAhead } = reading
  await loadCodecs()
  const inspection = new Inspection(list)
  inspection.model.reader.readsContents = false
  const matches = filter.terms.length > 0 ? new Set<number>() : undefined
  const matcher =
    matches &&
    new ConversationWriter(list, {
      filter,
      showSecrets,
      waitsForNames: !!lookAhead,
      onMatch: (exchange) => matches.add(firstFrameOf(exchange)),
    })
  const ahead = matcher && new WriterLookAhead(matcher, list, lookAhead)
  const steps = reading.steps({
    sink: (index, bytes, gaps) => {
      inspection.add(index, bytes, gaps)
      matcher?.take(index, bytes, gaps)
    },
    onClose: (connection) => matcher?.close(connection),
  })
  for await (const _ of steps) await ahead?.findNames()
  matcher?.end()
  // As in the CLI's output, nothing is undefined, and nothing refers to the model.
  const summary = JSON.parse(JSON.stringify(summariseInspection(inspection, matches))) as Summary
  const notes = [
    ...reading.listNotes(matcher?.caveats ?? {}),
    ...(isNothingRead(summary.coverage) ? [describeChecked(summary.coverage)] : []),
    ...(matches?.size === 0 ? ['No exchange matches the filter.'] : []),
    ...(matcher?.listNotes(SCHEMA_ADVICE) ?? []),
  ]
  // Not enumerable, so that the summary serialises as the CLI's does.
  return Object.defineProperty(summary, 'notes', { value: notes }) as Summary & { notes: string[] }
}

function withReport<Item>(
  items: AsyncGenerator<Item, void>,
  reading: CaptureReading,
  countCaveats: () => CaveatCounts,
  listNotes: () => string[],
): CaptureItems<Item> {
  let isUsed = false
  return {
    [Symbol.asyncIterator]() {
      if (isUsed) throw new TypeError('The input was read already. Call the function again to read it twice.')
      isUsed = true
      return items
    },
    get coverage() {
      return reading.measureCoverage(countCaveats())
    },
    get notes() {
      return [...reading.listNotes(countCaveats()), ...listNotes()]
    },
  }
}
