/** How bytes are typed that stand for something else, such as a decimal. */

/** The bytes, or a phrase that names the expected form. */
export type ParsedBytes = { readonly value: Uint8Array } | { readonly message: string }

export interface Notation {
  readonly name: 'decimal' | 'uuid' | 'duration'
  /** The inverse of the shape's `meaning`. */
  readonly parse: (text: string) => ParsedBytes
}
