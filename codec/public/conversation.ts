/** The entry `wirescope/conversation`. Every name here is a promise to users, and is described in docs/library.md. */
export { FrameList, latencyOf, maskFrame, matchesFilter, parseFilter, readConversation, specOf } from './released.ts'
export { readExchanges, readRecords, summarise, type CaptureItems } from './read-capture.ts'
export type { CaptureInput, CaptureOptions } from './capture-reading.ts'
export type { ExchangePair, FrameLine, RecordLine } from '../output/writers/line-types.ts'
export type { Summary } from '../analysis/summary/summary.ts'
export type { Coverage } from '../conversation/coverage.ts'
export { ExchangeTracker } from '../analysis/exchanges.ts'
export { formatSkipped } from '../net/skipped.ts'
export { ConversationWriter } from '../output/writers/conversation-writer.ts'
export type {
  Connection,
  Exchange,
  Filter,
  FrameError,
  FrameFacts,
  FrameKind,
  FrameSink,
  Gap,
  Note,
  ReadOptions,
  Source,
  SourceInput,
} from './released.ts'
export type { ConnectionClose } from '../net/byte-stream.ts'
export type { Decompressor, Decompressors } from '../records/decompress.ts'
export type { ConversationFormat, WriterOptions } from '../output/writers/conversation-writer.ts'
