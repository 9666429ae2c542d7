import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { exampleFrame, getApi } from '../../../codec/index.ts'
import { markSolved } from '../../features/course/progress.ts'
import { MAX_ANSWER_LENGTH, readProgress, saveAnswer } from './progress.ts'
import { withOwnSecrets } from '../../../codec/testdata/planted-secrets.ts'

const KEY = 'wirescope.exercises'
const NO_BYTES = new Uint8Array()
const storage = new Map<string, string>()

beforeEach(() => {
  storage.clear()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => storage.get(key) ?? null,
    setItem: storage.set.bind(storage),
  })
})
afterEach(() => vi.unstubAllGlobals())

it('reads version 1, and keeps a tick when the answer changes', () => {
  storage.set(KEY, '{"version":1,"entries":{"varint":{"isSolved":true,"text":"c9 01"},"string":{"text":"00"}}}')
  saveAnswer('varint', 'c8', NO_BYTES)
  expect(readProgress('varint')).toMatchObject({ isSolved: true, text: 'c8' })
  expect(readProgress('string')).toMatchObject({ isSolved: false, text: '00' })
})

it.each(['{', 'null', '7', '{"version":1,"entries":{"crc":{"text":5}}}'])('recovers from %s', (stored) => {
  storage.set(KEY, stored)
  expect(readProgress('crc').text).toBeUndefined()
  markSolved('crc')
  expect(readProgress('crc').isSolved).toBe(true)
})

it('leaves a newer format alone', () => {
  storage.set(KEY, '{"version":2}')
  markSolved('crc')
  expect(storage.get(KEY)).toBe('{"version":2}')
})

it('stores neither a secret nor a long answer', () => {
  saveAnswer('repair', 'secret', withOwnSecrets(exampleFrame(getApi('SaslAuthenticate')!, 'request', 2)))
  saveAnswer('crc', '0'.repeat(MAX_ANSWER_LENGTH + 1), NO_BYTES)
  expect([readProgress('repair').text, readProgress('crc').text]).toEqual([undefined, undefined])
})
