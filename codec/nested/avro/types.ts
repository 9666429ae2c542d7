/** Avro schemas with their names resolved, so a recursive schema is a cycle. */
import type { Notation } from '../../layout/notation.ts'

export const PRIMITIVES = ['null', 'boolean', 'int', 'long', 'float', 'double', 'bytes', 'string'] as const

export interface LogicalType {
  /** `decimal(10, 2)`. */
  readonly name: string
  /** Undefined for a value outside its range, which is then shown as the underlying type. */
  readonly format: (value: number | bigint | Uint8Array) => string | undefined
  /** For bytes and fixed. */
  readonly notation?: Notation
}

export interface AvroField {
  readonly name: string
  readonly type: AvroType
  readonly doc?: string | undefined
}

export type AvroType = { readonly name: string; readonly logical?: LogicalType | undefined } & (
  | { readonly kind: (typeof PRIMITIVES)[number] }
  | { readonly kind: 'record'; readonly fields: AvroField[] }
  | { readonly kind: 'enum'; readonly symbols: readonly string[] }
  | { readonly kind: 'fixed'; readonly size: number }
  | { readonly kind: 'array' | 'map'; readonly items: AvroType }
  | { readonly kind: 'union'; readonly branches: readonly AvroType[] }
)
