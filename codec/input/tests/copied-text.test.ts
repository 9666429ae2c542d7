/** Mail, chats, issue trackers and terminals change a text while it is copied: its bytes must stay the same. */
import { describe, expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { formSamples, inputSamples } from '../../testdata/paste/samples.ts'
import { isInputProblem, parseInput } from '../parse-input.ts'

const samples = [...formSamples(), ...inputSamples()].filter(({ frames }) => frames.length > 0)

const bytesIn = (text: string): string => {
  const result = parseInput(text)
  return isInputProblem(result) ? result.problem : result.chunks.map(({ bytes }) => hexEncode(bytes)).join('')
}

describe('the bytes of a text stay the same', () => {
  it.each<[string, (text: string) => string]>([
    ['with the line ends of Windows', (text) => text.replaceAll('\n', '\r\n')],
    ['with a blank line after each line', (text) => text.replaceAll('\n', '\n\n')],
    ['without the spaces at the ends of lines', (text) => text.replace(/[ \t]+$/gm, '')],
    ['in the colours of a terminal', (text) => text.replace(/^.*$/gm, '\u001b[32m$&\u001b[0m')],
    ['quoted in a reply', (text) => text.replace(/^/gm, '> ')],
    ['quoted twice', (text) => text.replace(/^/gm, '>> ')],
    ['quoted below other words', (text) => `On Monday, Ann wrote:\n${text.replace(/^/gm, '> ')}\n\nWhat is wrong?`],
    ['before the signature of a mail', (text) => `${text.trimEnd()}\n\n-- \nAnn`],
    ['in a code block of Markdown', (text) => `\`\`\`\n${text}\n\`\`\``],
    ['in a quoted code block that names its language', (text) => `~~~text\n${text}\n~~~`.replace(/^/gm, '> ')],
    ['between sentences', (text) => `Here is what the broker sent to us:\n\n${text}\n\nDoes anybody know why?`],
  ])('%s', { tags: 'landing' }, (_, change) => {
    const changed = samples.filter(({ text, frames }) => bytesIn(change(text)) !== frames.join(''))
    expect(changed.map(({ name }) => name)).toEqual([])
  })

  // The second side of a followed stream is recognised by its indentation.
  const unindented = samples.filter(({ name }) => !name.startsWith('follow-tcp'))

  it.each<[string, (text: string) => string]>([
    ['indented by a tab', (text) => text.replace(/^/gm, '\t')],
    ['with the no-break spaces of a web page', (text) => text.replaceAll(' ', '\u00a0')],
  ])('%s', { tags: 'landing' }, (_, change) => {
    const changed = unindented.filter(({ text, frames }) => bytesIn(change(text)) !== frames.join(''))
    expect(changed.map(({ name }) => name)).toEqual([])
  })
})

describe('lines of bytes that look like something else', () => {
  it('are not the language of a code block', () => {
    const lines = ['AAAAGwADAAIAAADDAAVh', 'cHAtNwAAAAEABm9yZGVy', 'cw==']
    expect(bytesIn(`\`\`\`${lines.join('\n')}\`\`\``)).toBe(Buffer.from(lines.join(''), 'base64').toString('hex'))
  })

  it('are joined where one ends inside a byte, also between sentences', () => {
    const hex = '0000001f00030003000000f900056170702d3700000001000a6c6f67735f6175646974'
    expect(bytesIn(`Hi,\n\n${hex.replace(/.{31}/g, '$&\n')}\n\nthanks`)).toBe(hex)
  })

  it('are part of a long text of hexadecimal in which they are', () => {
    const lines = [
      '0000003c0012000300000007000568656c6c6f00',
      '0300000000010000000000010000000000010000',
      '6b61666b6131',
    ]
    expect(bytesIn(`sent:\n${lines.join('\n')}\nthat is all`)).toBe(lines.join(''))
  })

  it('are the values that psql prints in rows', () => {
    expect(bytesIn('\\x000000150012\n\\x00000007abcd\n')).toBe('00000015001200000007abcd')
  })

  it.each(['(%s)!', '→ %s', '%s!'])('are not negative numbers where dashes separate the bytes: %j', (around) => {
    expect(bytesIn(around.replace('%s', '00-00-00-15-00-12-0B-6B'))).toBe('0000001500120b6b')
  })
})
