import { expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { MASK } from '../../layout/secrets.ts'
import { describeReading } from '../format-input.ts'
import { formatInputProblem, isInputProblem, parseInput, type ParsedInput } from '../parse-input.ts'

const FRAME = '0000000a001200000000000affff'
const SECRETS = [
  'c2VjcmV0LXdvcmQtNzc=',
  '00000020deadbeef77aa',
  'made-up!Word77',
  "b'made-up-Word77'",
  'two words 00 00 00 09 77 77 77 77',
]

it.each(SECRETS)('does not read %s as bytes, and does not quote it', (secret) => {
  const input = parseInput(`sasl.password=${secret}`)
  expect(input).toMatchObject({ problem: 'no-bytes', token: `sasl.password=${MASK}` })
  expect(isInputProblem(input) && formatInputProblem(input)).not.toContain(secret.slice(0, 5))
})

it.each(SECRETS)('does not read %s beside a frame', (secret) => {
  const text = `password: ${secret}\nsent ${FRAME}`
  const { chunks } = parseInput(text) as ParsedInput
  expect(chunks.map(({ bytes }) => hexEncode(bytes))).toEqual([FRAME])
})

it('keeps a truncated frame that has a secret inside', () => {
  const { chunks } = parseInput(String.raw`b'\x00\x00\x01\x00\x00\x21password="abc"\x00\x01'`) as ParsedInput
  expect(chunks.map(({ bytes }) => bytes.length)).toEqual([22])
})

it('does not quote a line prefix with a secret', () => {
  const input = parseInput(`level=debug password=Word77 msg="sent ${FRAME}"`) as ParsedInput
  expect(describeReading(input)).toEqual(['Line prefixes were removed.'])
})

it.each([
  ['a truncated request', 'INFO routing.key=eu %', '0000001b000e0003000000010001630001670000000100016dffff'],
  ['a truncated response', 'INFO routing.key=eu payload=%', '0000002000000007000000000000000100016d'],
  ['a request with a wrong size', '{"msg":"password=Word77","frame":"%"}', '0000001f0012000000000002000568656c6c6f'],
])('keeps %s on the line of a secret', (_, line, frame) => {
  const { chunks } = parseInput(line.replace('%', frame)) as ParsedInput
  expect(chunks.map(({ bytes }) => hexEncode(bytes))).toEqual([frame])
})
