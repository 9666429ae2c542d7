/** The message whose fields are the rows below a row: a body or header, or a structure found inside bytes. */
import type { ResolvedMessage } from '../schema/types.ts'
import type { NodeShape } from './shape.ts'

/** The message's schema; undefined for structs that are only part of a message. */
export const messageOfShape = ({ struct }: NodeShape): ResolvedMessage | undefined =>
  struct && 'schema' in struct ? (struct as ResolvedMessage) : undefined
