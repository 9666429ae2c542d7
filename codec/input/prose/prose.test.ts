/** Texts without bytes that can be understood: the output of kafka-dump-log, and messages about a wrong size. */
import { describe, expect, it } from 'vitest'
import { isInputProblem, parseInput } from '../parse-input.ts'
import type { InputForm } from '../model/parsed-input.ts'
import type { InputFact } from '../model/understood.ts'

const factsIn = (text: string, form?: InputForm): readonly InputFact[] | string => {
  const result = parseInput(text, form === undefined ? {} : { form })
  return isInputProblem(result) ? result.problem : (result.understood?.facts ?? result.form)
}

describe('the output of kafka-dump-log', () => {
  const BATCH = 'baseOffset: 3 lastOffset: 4 count: 2 producerId: -1 isTransactional: false crc: 77 isvalid: true'
  const RECORD =
    '| offset: 3 CreateTime: 1700000000000 keySize: 1 valueSize: 11 sequence: -1 headerKeys: [] payload: hello world'

  it('has a fact for each key that has a value, with its line', () => {
    const text = `Dumping /data/orders-0/00.log\nLog starting offset: 3\n${BATCH}\n${RECORD}\nbye: 1`
    expect(factsIn(text)).toEqual([
      { name: 'Log starting offset', value: '3', line: 2 },
      ...Object.entries({
        baseOffset: '3',
        lastOffset: '4',
        count: '2',
        producerId: '-1',
        isTransactional: 'false',
        crc: '77',
        isvalid: 'true',
      }).map(([name, value]) => ({ name, value, line: 3 })),
      ...Object.entries({
        offset: '3',
        CreateTime: '1700000000000',
        keySize: '1',
        valueSize: '11',
        sequence: '-1',
        headerKeys: '[]',
        payload: 'hello world',
      }).map(([name, value]) => ({ name, value, line: 4 })),
    ])
  })

  it('needs a batch or a record', () => {
    expect(factsIn('Dumping 0.log\nbaseOffset: 3')).toBe('no-bytes')
    expect(factsIn('Starting offset: 0 isvalid: true')).toBe('no-bytes')
  })
})

describe('a size in a message', () => {
  const HTTP = { name: 'size', value: '1213486160', meaning: { protocol: 'http', text: 'HTTP', hex: '48545450' } }

  it.each([
    'Invalid receive (size = 1213486160 larger than 104857600)',
    'frame length 1213486160 exceeds the limit',
    'got a message of 1213486160',
    '1213486160',
    '  1213486160\n',
  ])('is the start of another protocol: %s', (text) => {
    expect(factsIn(text)).toEqual([{ ...HTTP, line: 1 }])
  })

  it('is found on every line, each time', () => {
    const text = 'first\nsize 1213486160 and size 369296129\n\nsize 1213486160'
    expect(factsIn(text)).toMatchObject([
      { ...HTTP, line: 2 },
      { meaning: { protocol: 'tls', version: 'TLS 1.2' }, line: 2 },
      { ...HTTP, line: 4 },
    ])
  })

  it.each([
    ['it has no word for a size', 'id 1213486160 is unknown'],
    ['other words are before it', 'id 1213486160'],
    ['it is part of a name or a fraction', 'size of x-1213486160, 1213486160-a, 1.1213486160 and 1213486160.5'],
    ['its bytes are no text', 'size 104857600'],
    ['it is larger than a size can be', 'size 2213486160'],
  ])('means nothing where %s', (_, text) => {
    expect(factsIn(text)).toBe('no-bytes')
  })

  it('that stands alone is a number where its bytes are only letters', () => {
    expect(factsIn('1751480702')).not.toBeInstanceOf(Array)
    expect(factsIn('size 1751480702')).toMatchObject([{ meaning: { protocol: 'text', text: 'hey~' } }])
  })

  it('or the problem is that there are no such words', () => {
    expect(factsIn('hello', 'text')).toBe('not-this-form')
  })
})
