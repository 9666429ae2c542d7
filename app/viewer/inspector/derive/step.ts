/** The types of a derivation, the inspector's step-by-step account of how bytes become a value, and formatters for its numbers. */
import { type Layout, type Value } from '../../../../codec/index.ts'

/** One step: the rule that applies, and its result here. */
export interface DerivationStep {
  /** The bold words before `text`, such as `Big-endian`. */
  readonly about: string
  /** Whether `about` is the bytes themselves, as hex. */
  readonly isHex?: boolean
  readonly text: string
}

/** How bytes become a value. */
export interface Derivation {
  readonly steps: readonly DerivationStep[]
  /** The result of the steps, computed only from the bytes; undefined for rows that only group others. */
  readonly result: Value | undefined
  /** For tests: the offset or time in ms that a delta leads to, or the checksum computed from the bytes. */
  readonly computed?: bigint | undefined
}

/** The row to derive. */
export interface DerivationInput {
  readonly layout: Layout
  readonly row: number
  readonly bytes: Uint8Array
  /** Whether its content is a masked secret. */
  readonly hidden: boolean
  /** The records of a compressed batch or message, if they are decompressed. */
  readonly decompressed?: Uint8Array | undefined
}

/** Formats bytes in binary, eight digits each. */
export const binary = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => byte.toString(2).padStart(8, '0')).join(' ')

/** Formats a number with a typographic minus sign. */
export const signed = (n: number | bigint): string => String(n).replace('-', '−')

/** `2¹⁶`, `256`: a power as it is written by hand; `1` for the exponent 0. */
export const power = (base: number, exponent: number): string =>
  exponent === 0 ? '1' : exponent === 1 ? String(base) : `${String(base)}${raised(exponent)}`

/** A number as a superscript. */
export const raised = (exponent: number): string =>
  Array.from(String(exponent), (sign) => (sign === '-' ? '⁻' : '⁰¹²³⁴⁵⁶⁷⁸⁹'.charAt(Number(sign)))).join('')

const MAX_TERMS = 6

/** The terms of a sum, abbreviated if there are many. */
export const sumText = (terms: readonly string[]): string =>
  (terms.length <= MAX_TERMS ? terms : [...terms.slice(0, 3), '…', terms.at(-1)]).join(' + ')
