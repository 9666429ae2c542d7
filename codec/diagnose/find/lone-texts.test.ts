/** Texts that begin like an HTTP request or a printed record. */
import { expect, it } from 'vitest'
import { utf8Decode } from '../../bytes/utf8.ts'
import { findFrames, findSecrets, type FoundFrame, hexEncode, maskBytes } from '../../index.ts'

const find = async (text: string): Promise<FoundFrame[]> => Array.fromAsync((await findFrames(text)).frames)

const WRONG_SIZE = '00 00 00 20 00 12 00 03 00 00 00 07 00 04 74 65 73 74 00 04 61 62 63 02 31 00'

it.each([1, 3, 500])('reads a broken frame below %i lines of an access log', async (count) => {
  const frames = await find(`${'GET /health HTTP/1.1 200\n'.repeat(count)}sent frame: ${WRONG_SIZE}\n`)
  expect(frames.map(({ bytes }) => hexEncode(bytes, ' '))).toEqual([WRONG_SIZE])
})

it('does not take an access log with an error message for an HTTP request', async () => {
  expect(await find('POST /produce HTTP/1.1 500\nNotLeaderOrFollowerException: not the leader\n')).toEqual([])
})

const CREDENTIAL = {
  salt: 'MWx2NHBkbnc0ZndxN25vdGN4bTB5eTFrN3E=',
  storedKey: 'nyxB2HvgWmYT9MiQLX5bGkQJ5tN8hfCyGmiUzT5X8BM=',
  serverKey: 'Kk3x2HvgWmYT9MiQLX5bGkQJ5tN8hfCyGmiUzT5X8BM=',
}
const SCRAM = JSON.stringify({ type: 'USER_SCRAM_CREDENTIAL_RECORD', data: { name: 'alice', ...CREDENTIAL } })
const CONFIG = JSON.stringify({ type: 'CONFIG_RECORD', data: { resourceType: 4, name: 'my.auth', value: 'thistle' } })

it.each([SCRAM, ` ${SCRAM}`, CONFIG, `\n${CONFIG}`])('masks the printed metadata record %j', async (text) => {
  const [frame, ...others] = await find(text)
  const shown = utf8Decode(maskBytes(frame!.bytes, findSecrets(frame!.layout)))
  expect(others).toEqual([])
  expect(shown).toContain('_RECORD')
  for (const secret of [...Object.values(CREDENTIAL), 'thistle']) expect(shown).not.toContain(secret)
})

it.each([1, 3, 500])('takes no bytes from %i printed SCRAM credentials among other records', async (count) => {
  expect(await find(`{"type":"NO_OP_RECORD"}\n${`${SCRAM}\n`.repeat(count)}`)).toEqual([])
})
