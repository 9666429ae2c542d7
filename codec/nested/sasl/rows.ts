/** Writes the rows of a SASL message: pieces of text from left to right, with the names that the mechanism uses. */
import { isUtf8, utf8Encode } from '../../bytes/utf8.ts'
import type { Region, Role } from '../../layout/shape.ts'
import type { Tape } from '../../layout/tape.ts'
import type { Instance } from '../nested-format.ts'
import { encodeTextWithout, note, shapeOn, undecodedShape } from '../row-helpers.ts'

/** A message to start from. Its values are placeholders, because none of them may be empty. */
export const saslInstance = (label: string, side: 'request' | 'response', text: string): Instance => ({
  label,
  side,
  bytes: utf8Encode(text),
})

/** How a piece of text is shown. */
export interface TextOptions {
  /** Whether it is a password, a token, or a proof that the client knows one. */
  readonly secret?: boolean
  /** Whether several pieces can have this name. */
  readonly entry?: boolean
  /** The key of its description, if that is not its name. */
  readonly words?: string
}

export class SaslRows {
  at: number
  readonly #used = new Set<string>()

  /** `terminators` are the characters that end a piece. A piece cannot contain them. */
  constructor(
    readonly tape: Tape,
    start: number,
    readonly end: number,
    readonly region: Region,
    readonly terminators: readonly string[],
  ) {
    this.at = start
    tape.extraSteps += end - start
    if (!isUtf8(tape.bytes, start, end)) note(tape, 'bad-utf8', start, end, 'UTF-8', 'other bytes', 'info')
  }

  /** Adds a row from here to `end`. A name that occurs again gets a number. */
  text(name: string, end: number, { secret = false, entry = false, words = name }: TextOptions = {}): void {
    const role: Role = entry || this.#used.has(name) ? 'entry' : 'field'
    this.#used.add(name)
    const { region } = this
    const shape = shapeOn(
      this.tape,
      `sasl ${region} ${role} ${name} ${words} ${String(secret)} ${this.terminators.join('')}`,
      () => ({
        name,
        type: 'string',
        region,
        role,
        code: 'rawText',
        words: `sasl.${words}`,
        encode: encodeTextWithout(name, this.terminators),
        ...(secret ? { secret } : {}),
      }),
    )
    this.tape.leaf(shape, this.at, end)
    this.at = end
  }

  /** Adds a row for the byte that ends a piece. */
  separator(): void {
    const { region, at } = this
    const isText = this.tape.bytes[at]! >= 0x20
    const shape = shapeOn(this.tape, `sasl ${region} separator ${String(isText)}`, () => ({
      name: 'separator',
      type: isText ? 'string' : 'int8',
      region,
      role: 'entry',
      code: isText ? 'rawText' : 'int8',
      words: 'sasl.separator',
    }))
    this.tape.leaf(shape, at, at + 1)
    this.at = at + 1
  }

  /** Adds a row around the rows that `write` adds, and returns the result of `write`. Its value is their whole text. */
  group(name: string, write: () => boolean): boolean {
    const { region, at } = this
    const shape = shapeOn(this.tape, `sasl ${region} group ${name}`, () => ({
      name,
      type: 'string',
      region,
      role: 'group',
      code: 'rawText',
      words: `sasl.${name}`,
    }))
    const row = this.tape.open(shape, at)
    const whole = write()
    this.tape.close(row, this.at)
    return whole
  }

  /** The offset of the next byte with this value; -1 if there is none. */
  find(byte: number): number {
    const found = this.tape.bytes.subarray(this.at, this.end).indexOf(byte)
    return found < 0 ? -1 : this.at + found
  }

  /** Notes that something else is expected here, and covers the remaining bytes with one row. */
  broken(expected: string): void {
    const { at, end } = this
    const actual = at === end ? 'the end' : 'something else'
    note(this.tape, 'wrong-form', at, Math.min(end, at + 1), expected, actual)
    this.rest()
  }

  /** Covers the remaining bytes. They are treated as a secret, because they can contain one. */
  rest(): void {
    if (this.at === this.end) return
    const { region } = this
    const shape = shapeOn(this.tape, `sasl ${region} undecoded`, () => undecodedShape(region, true))
    this.tape.leaf(shape, this.at, this.end)
    this.at = this.end
  }
}

/**
 * The GS2 header (RFC 5801) that SCRAM and OAUTHBEARER begin with: the channel binding and the authorization id. False
 * if it cannot be read; then the remaining bytes are covered.
 */
export function readGs2Header(rows: SaslRows): boolean {
  const whole = rows.group('gs2Header', () => {
    const flagEnd = rows.find(COMMA)
    if (flagEnd < 0) return false
    rows.text('bindingFlag', flagEnd)
    rows.separator()
    const nameEnd = rows.find(COMMA)
    if (nameEnd < 0) return false
    if (rows.tape.bytes[rows.at] === 0x61 && rows.tape.bytes[rows.at + 1] === EQUALS) {
      rows.text('attribute', rows.at + 2, { entry: true })
      rows.text('authorizationId', nameEnd)
    } else if (nameEnd > rows.at) return false
    rows.separator()
    return true
  })
  if (!whole) rows.broken('"," after each part of the GS2 header')
  return whole
}

export const COMMA = 0x2c
export const EQUALS = 0x3d
