/** The entry `wirescope/codec`. Every name here is a promise to users, and is described in docs/library.md. */
export { getApi, getMessage, listApis, parseSchema, sampleValue, SchemaError } from './released.ts'
export { EncodeError, encodeRecords } from './released.ts'
export { decodeMessage, decodeRecords, openCompressed, readAs } from './released.ts'
export { applyEdit, fromKafkaJson, meaningOf, toKafkaJson, UnreadableError } from './released.ts'
export { decodeAs, decodeFrame, diagnose, encodeFrame, findFrames, frameValue, judgeFrame } from './api-names.ts'
export { encodeMessage, valueOf, type DecodedFrame, type FrameLayout } from './frame-types.ts'
export { messageValue } from '../frame/direct-values.ts'
export { recordsIn, type KafkaRecord, type KafkaRecords, type RecordsOptions } from '../frame/records-in.ts'
export { crc32c, formatProblem, formatRootCause, spliced } from './released.ts'
export type {
  ApiInfo,
  Diagnosis,
  Edit,
  Explanation,
  FindOptions,
  Fix,
  Format,
  FoundFrame,
  FoundInput,
  FrameContext,
  FrameSpec,
  FrameValue,
  Layout,
  LayoutNode,
  MessageSchema,
  OpenOptions,
  Problem,
  RecordBatch,
  RecordHeader,
  RecordValue,
  RootCause,
  SampleKind,
  Severity,
  Side,
  Splice,
  StructValue,
  Value,
} from './released.ts'
export type { StopSignal } from '../diagnose/find/found-frame.ts'
export { compareFrames } from '../compare/compare.ts'
export type { Verdict } from '../diagnose/judge-frame.ts'
export type { Reaction } from '../rules/reaction.ts'
export type { Violation } from '../rules/violations.ts'
export type { CompareOptions, Comparison, Difference } from '../compare/compare.ts'
export type { Departure } from '../compare/departure.ts'
export type { Mistake } from '../compare/mistakes.ts'
