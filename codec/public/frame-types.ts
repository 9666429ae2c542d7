/** More precise types for the values of frames and messages. The functions themselves are unchanged. */
import { valueOf as untypedValueOf } from '../frame/value-of.ts'
import type { Layout } from '../layout/layout.ts'
import { encodeMessage as untypedEncodeMessage } from '../message/encode.ts'
import type { MessageSchema, Value } from '../schema/types.ts'

declare const frame: unique symbol

/** The layout of a frame. The mark exists only as a type. It is optional, so any Layout can be assigned to this. */
export interface FrameLayout extends Layout {
  readonly [frame]?: true
}

/** The fields depend on API and version, so they are unchecked, like the result of JSON.parse. */
export type DecodedFrame = {
  // Making it required, or `any`, would break programs that compile today.
  /** A request's has `requestApiKey` and `requestApiVersion`. Missing if the frame was decoded without a header. */
  readonly header?: Record<string, any>
  readonly body: Record<string, any>
}

/**
 * For a frame `{header, body}`; for a message the struct that its encoder takes; for a record set the list of its batches.
 * Throws UnreadableError if a problem is an error or bytes are missing.
 */
export const valueOf = untypedValueOf as {
  <L extends FrameLayout>(layout: L): typeof frame extends keyof L ? DecodedFrame : Value
  (layout: Layout): Value
}

/** Any object, also one whose type is an interface. */
export type Fields = Record<string, any>

/** `T` if it holds only what a Value can. */
type Checked<T> = T extends Value | undefined
  ? T
  : T extends ((...values: never[]) => unknown) | symbol
    ? never
    : { [Key in keyof T]: Checked<T[Key]> }

/**
 * TypeScript does not take an interface for a Value, whatever its members are. An overload for interfaces would break
 * programs that wrap an encoder, because they would lose the types of their parameters.
 */
export type Encodable<T> = Value | (T & Checked<T>)

/**
 * The body of a message. Throws EncodeError for a value that does not fit, SchemaError for a version that does not
 * exist.
 */
export const encodeMessage = untypedEncodeMessage as <Body extends Fields = never>(
  schema: MessageSchema,
  version: number,
  value: Encodable<Body>,
) => Uint8Array
