/** The entry `wirescope`. Names listed here take the place of those in `released.ts`. */
export * from './released.ts'
export * from './compatibility.ts'
export { allPaths, decodeAs, diagnose, diagnoseFound, formatRootCause, identifyFrames } from './compatibility.ts'
export { decodeFrame, valueOf } from './frame-types.ts'
export type { Candidate, Diagnosis, IdentifiedFrame } from './compatibility.ts'
export type { Meanings } from '../catalog/meaning-tables.ts'
export type { StopSignal } from '../diagnose/find/found-frame.ts'
