/** A dump without its first rows, in the commands and on the page. */
import { expect, it } from 'vitest'
import { createByteDocument } from '../../../app/document/create-document.ts'
import { formatsOf } from '../../../app/document/source.ts'
import { findSecretsToMask } from '../../../app/document/stored-secrets.ts'
import { readText } from '../../../app/workers/engine.ts'
import { concat } from '../../../codec/bytes/byte-arrays.ts'
import { encodeFrame, utf8Encode } from '../../../codec/index.ts'
import { maskBytes } from '../../../codec/layout/secrets.ts'
import { DUMPS, ROW, shorten } from '../../../codec/testdata/paste/shortened-dumps.ts'
import { findLeak } from '../../../codec/testdata/planted-secrets.ts'
import { runWith } from '../../testing/fake-io.ts'

const PASSWORD = 'Zq7-marmalade-heron-4481-Kx'
const request = (apiKey: number, correlationId: number, body: object): Uint8Array =>
  encodeFrame({
    side: 'request',
    apiKey,
    version: 1,
    header: { correlationId, clientId: 'billing' },
    body: { ...body },
  })
const login = (id: number): Uint8Array => request(36, id, { authBytes: utf8Encode(`\0alice\0${PASSWORD}`) })

/** It begins inside the password of the first login. */
const DUMP = shorten(
  concat([login(1), login(2), request(12, 3, { groupId: 'pilots' })]),
  DUMPS.xxd!,
  [{ start: 0, end: 2 * ROW }],
  [],
)!

it.each(['decode', 'decode -f json', 'decode -f hex', 'frames', 'frames -f jsonl'])(
  '%s has the later frames, and neither password',
  async (command) => {
    const { out, notes } = await runWith(command.split(' '), DUMP)
    expect(out).toMatch(/SaslAuthenticate[^]*Heartbeat/)
    expect(findLeak(out + notes, PASSWORD)).toBeUndefined()
  },
)

it('the page stores neither the text nor a password', async () => {
  const { frames, hasSecretBytes, isUnvetted } = await readText(DUMP, {}, () => undefined)
  expect([frames.length, hasSecretBytes, isUnvetted]).toEqual([3, true, false])
  for (const frame of frames) {
    const state = createByteDocument({ id: 'tail', ...frame, formats: formatsOf(frame) }).store.getState()
    expect(findLeak(maskBytes(state.bytes, findSecretsToMask(state, state)), PASSWORD)).toBeUndefined()
  }
})
