/** Dumps of words without characters: the sizes of frames show in which order the bytes of a word are. */
import { describe, expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { isInputProblem, parseInput } from '../parse-input.ts'
import type { InputForm } from '../model/parsed-input.ts'

/** The output of `od --endian=<order> -t x<unit>`, with the last word padded with zeros. */
function od(bytes: Uint8Array, unit: number, order: 'big' | 'little'): string {
  const lines: string[] = []
  for (let at = 0; at < bytes.length; at += 16) {
    let line = at.toString(8).padStart(7, '0')
    for (let word = at; word < Math.min(at + 16, bytes.length); word += unit) {
      const cell = Array.from({ length: unit }, (_, i) => (bytes[word + i] ?? 0).toString(16).padStart(2, '0'))
      line += ` ${(order === 'big' ? cell : cell.reverse()).join('')}`
    }
    lines.push(line)
  }
  return [...lines, bytes.length.toString(8).padStart(7, '0'), ''].join('\n')
}

const read = (text: string, form?: InputForm) => {
  const result = parseInput(text, form && { form })
  if (isInputProblem(result)) throw new Error(result.problem)
  return { form: result.form, hex: hexEncode(result.chunks[0]!.bytes), alternatives: result.alternatives }
}

/** A ListGroups request with a client id of this length. */
const frame = (id: number): Uint8Array =>
  Uint8Array.from([0, 0, 0, 10 + id, 0, 16, 0, 0, 0, 0, 0, 200, 0, id, ...new Uint8Array(id).fill(0x61)])

describe.each([2, 4])('od -t x%d', (unit) => {
  it('is read in the order in which the size fits, and the other one is offered', () => {
    for (let id = 1; id < 40; id++) {
      const bytes = frame(id)
      const big = read(od(bytes, unit, 'big'))
      expect(big).toMatchObject({ form: 'od-big-endian', hex: hexEncode(bytes) })
      expect(big.alternatives).toContain('od-hex-words')
      expect(read(od(bytes, unit, 'little'))).toMatchObject({ form: 'od-hex-words', hex: hexEncode(bytes) })
    }
  })

  it('has the order of most computers where no size fits', () => {
    const part = frame(9).subarray(4, 20)
    expect(read(od(part, unit, 'little'))).toMatchObject({ form: 'od-hex-words', hex: hexEncode(part) })
  })

  it('of a frame without its end, or with another one behind it, has the order that gives a request', () => {
    const two = Uint8Array.from([...frame(9), ...frame(30)])
    for (const part of [frame(25).subarray(0, 20), frame(30).subarray(4, 24), two.subarray(0, 48), frame(30)])
      for (const order of ['big', 'little'] as const) {
        const text = od(part, unit, order)
        expect(read(text).hex).toBe(hexEncode(part))
        // Without addresses.
        expect(read(text.replace(/^\w{7}/gm, '')).hex).toBe(hexEncode(part))
      }
  })

  it('has the order that was chosen', () => {
    const bytes = frame(6)
    expect(read(od(bytes, unit, 'big'), 'od-big-endian').hex).toBe(hexEncode(bytes))
    expect(read(od(bytes, unit, 'big'), 'od-hex-words').hex).not.toBe(hexEncode(bytes))
  })
})
