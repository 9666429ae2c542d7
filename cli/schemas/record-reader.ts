/** Loaded only where there are schemas: `decode` of a frame needs no list of records. */
export { RecordReader } from '../../codec/index.ts'
