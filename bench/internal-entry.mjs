/** What the benchmarks need of the codec, and the library does not export. `internals.mjs` bundles it. */
export {
  decodeFrame,
  decompress,
  loadSchemas,
  parseInput,
  PcapngWriter,
  RecordReader,
  RecordWriter,
  resolveValue,
  withRecords,
} from '../codec/index.ts'
