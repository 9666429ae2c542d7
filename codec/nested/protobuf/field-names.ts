/** Names for the fields of Protobuf messages, as data. */
import type { ScalarKind } from './shapes.ts'

/** A field: its name, its kind, and for a message the fields of that message. */
export interface ProtobufField {
  readonly name: string
  readonly repeated: boolean
  readonly kind: ScalarKind | 'message'
  /** The name of the message's type. */
  readonly message?: string
  readonly fields?: () => ProtobufMessage | undefined
  /** The values of an enum. */
  readonly names?: Readonly<Record<number, string>>
  readonly isMap?: boolean
  readonly oneof?: string | undefined
  /** For an extension: its full name in brackets. */
  readonly jsonName?: string | undefined
  readonly about?: string | undefined
}

/** Fields by number. */
export type ProtobufMessage = Readonly<Record<number, ProtobufField>>

/**
 * Messages by name. A field is written `name:kind`; a kind with a capital letter is a message, and `[]` marks a
 * repeated field.
 */
export type ProtobufText = Readonly<Record<string, Readonly<Record<number, string>>>>

/** Parses the description of messages. */
export function protobufMessages(text: ProtobufText): ReadonlyMap<string, ProtobufMessage> {
  const messages = new Map<string, ProtobufMessage>()
  for (const [message, fields] of Object.entries(text))
    messages.set(
      message,
      Object.fromEntries(Object.entries(fields).map(([number, field]) => [number, fieldOf(field, messages)])),
    )
  return messages
}

function fieldOf(text: string, messages: ReadonlyMap<string, ProtobufMessage>): ProtobufField {
  const [name = '', written = 'bytes'] = text.split(':')
  const kind = written.replace('[]', '')
  const repeated = written.endsWith('[]')
  return /^[A-Z]/.test(kind)
    ? { name, repeated, kind: 'message', message: kind, fields: () => messages.get(kind) }
    : { name, repeated, kind: kind as ScalarKind }
}
