/** The entry `wirescope`. Names listed here take the place of those in `released.ts`. */
export * from './released.ts'
export {
  decodePlainFrame,
  hasFacts,
  loadFacts,
  loadMeanings,
  loadPayloads,
  loadRecords,
  plainSampleValue,
  provideFacts,
  type PayloadOpener,
} from './compatibility.ts'
