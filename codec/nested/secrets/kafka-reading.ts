/** A user's schema must not unmask anything. So masking also asks how Kafka's schema reads the same bytes. */
import { getOwnCatalog, withCatalog } from '../../catalog/own-catalog.ts'
import type { Layout } from '../../layout/layout.ts'
import { messageOfShape } from '../../layout/shape.ts'
import type { Tape } from '../../layout/tape.ts'

/** Undefined unless a user's file decides one of Kafka's messages in the tape. `read` has made it. */
export const readAsKafka = ({ shapes, bytes }: Tape, read: (bytes: Uint8Array) => Layout): Layout | undefined =>
  getOwnCatalog() && shapes.some((shape) => messageOfShape(shape)?.schema.own?.isOfKafka)
    ? withCatalog(undefined, () => read(bytes))
    : undefined
