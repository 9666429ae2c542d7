/** What people read about their text: each sentence says what is wrong there, and each form has a name to choose it by. */
import { describe, expect, it } from 'vitest'
import { formatInputProblem, formatUnderstood, isInputProblem, listInputForms, parseInput } from './parse-input.ts'

const sentencesOn = (text: string): string => {
  const result = parseInput(text)
  if (isInputProblem(result)) return formatInputProblem(result)
  return result.understood === undefined ? result.form : formatUnderstood(result.understood).join(' ')
}

describe('the sentence on a text that cannot be read', () => {
  it.each([
    ['', /^The input is empty\./],
    ['00 00 00 1O 00 12 00 03 00 00 00 00', /^Line 1, column 11: "O" .* a hex digit\./],
    ['[]byte{0, 0, 0, 15, 1z, 18}', /^Line 1, column 21: "1z" .* a number in base 10\./],
    ['[0, 1, 2, 256]', /256 .* up to 255/],
    ['[0, 1, 2, -129]', /-129 .* down to -128/],
    ['<<1::3>>', /^Line 1, column 7: 3 bits are left over/],
    ['AAAAFQASAAMAAAAHA', /^Line 1, column 17: the base64 ends with a single character/],
  ])('%j says what is wrong and where', (text, sentence) => {
    expect(sentencesOn(text)).toMatch(sentence)
  })
})

describe('a size that is no size', () => {
  it.each([
    ['HTTP', 'the start of an HTTP response'],
    ['GET ', 'the start of an HTTP request'],
    ['PRI ', 'the start of HTTP/2'],
    ['SSH-', 'the start of SSH'],
    ['AMQP', 'the start of AMQP'],
    ['\r\n\r\n', 'two line breaks'],
    ['\u0016\u0003\u0001\u0002', 'a TLS record (handshake, TLS 1.0)'],
    ['\u0015\u0003\u0003\u0000', 'a TLS record (alert, TLS 1.2)'],
    ['hey~', 'the text "hey~"'],
  ])('is recognised by its four bytes: %j', (characters, meaning) => {
    const size = Buffer.from(characters, 'latin1').readInt32BE()
    expect(sentencesOn(`Invalid receive (size = ${size} larger than 104857600)`)).toContain(meaning)
  })

  it.each([
    ['kiln', true],
    ['GET ', false],
    ['SSH-', false],
  ])('can follow a frame with a wrong size, unless it begins a protocol: %j', (characters, isMidFrame) => {
    const sentences = sentencesOn(`Invalid receive (size = ${Buffer.from(characters).readInt32BE()})`)
    for (const cause of ['an earlier frame', 'a program that does not use'])
      expect(sentences.includes(cause)).toBe(isMidFrame)
  })

  it.each(['hey\u007f', 'he\u0001y', '\u0016\u0004\u0001\u0002'])('may be a number after all: %j', (characters) => {
    const size = Buffer.from(characters, 'latin1').readInt32BE()
    expect(sentencesOn(`Invalid receive (size = ${size})`)).toContain('nothing here looks like bytes')
  })
})

describe('the output of kafka-dump-log', () => {
  const batch = 'baseOffset: 0 lastOffset: 0 count: 1 baseSequence: -1 producerId: -1 isControl: false isvalid: true'
  const record = '| offset: 0 CreateTime: 1700000000000 keySize: 1 valueSize: 5 sequence: -1 payload: hello'

  it('is counted by its batches and records', () => {
    expect(sentencesOn(batch)).toContain('describes one batch or record.')
    expect(sentencesOn(`Dumping 0.log\n${batch}\n${record}`)).toContain('describes 2 batches and records.')
  })
})

it('gives every form one name of its own, in a group', () => {
  const forms = listInputForms()
  expect(new Set(forms.map(({ label }) => label)).size).toBe(forms.length)
  for (const { form, label, group } of forms) {
    expect(label, form).toMatch(/^\S.+/)
    expect(['Plain', 'Dumps', 'Captures', 'Literals', 'Logs', 'Records'], form).toContain(group)
  }
})
