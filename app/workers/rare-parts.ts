/** What the paste worker needs only for a text with a secret, or a stored one. It loads on demand. */
export { findWithKnown } from './known-frames.ts'
export { findLostSecrets, listMasks } from './text-masks.ts'
