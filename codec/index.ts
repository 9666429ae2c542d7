/** The internal entry, through which page and CLI use the codec. It is not published: see `public/` for what is. */
export * from './public/released.ts'
export { MEANINGS } from './catalog/meaning-tables.ts'
export { openedAs } from './inside/choose-format.ts'
export type { ConnectionClose, PeerClose } from './net/byte-stream.ts'
export { formatSkipped } from './net/skipped.ts'
export { orderInputs } from './sources/input-order.ts'
export { InputSequence } from './sources/sources.ts'
