/** Other forms are offered only where the text can be read in them and then has other bytes. */
import { describe, expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { formSamples, inputSamples } from '../../testdata/paste/samples.ts'
import { isInputProblem, parseInput } from '../parse-input.ts'
import type { InputForm } from '../model/parsed-input.ts'

const bytesAs = (text: string, form?: InputForm): string => {
  const result = parseInput(text, form === undefined ? {} : { form })
  if (isInputProblem(result)) return result.problem
  return result.chunks.length === 0 ? result.form : result.chunks.map(({ bytes }) => hexEncode(bytes)).join(' ')
}

describe('other forms', () => {
  it.each([...formSamples(), ...inputSamples()])('give other bytes: $name', ({ text }) => {
    const { alternatives } = parseInput(text)
    const results = [bytesAs(text), ...alternatives.map((form) => bytesAs(text, form))]
    expect(new Set(results).size).toBe(results.length)
    for (const form of alternatives) expect(isInputProblem(parseInput(text, { form }))).toBe(false)
  })

  it.each<[string, InputForm[]]>([
    ['AAAA0000', ['base64']],
    ['AA AA 00 00', []],
    ['AA  AA  00  00', []],
    ['0xAAAA0000', []],
    ['10 20 30 40', ['decimal-list']],
    ['10 20 30 04', []],
    ['[10, 20, 30, 40]', ['hex-list']],
    ['"\\u0000\\u00ff"', ['quoted-string']],
    ['1195725856', ['hex']],
    ['00000000: 00000015 00120003  ........', ['xxd-little-endian']],
    ['00000000: 0000 0015 0012 0003  ........', []],
    ['0000000 0100 0302\n0000004', ['xxd']],
    ['hello', []],
  ])('of %j are %j', (text, forms) => {
    expect(parseInput(text).alternatives).toEqual(forms)
  })

  it('are not looked for in a long text', () => {
    expect(parseInput('AAAA0000'.repeat(1 << 15)).alternatives).toEqual(['base64'])
    expect(parseInput('AAAA0000'.repeat(1 << 15) + 'AA').alternatives).toEqual([])
  })
})
