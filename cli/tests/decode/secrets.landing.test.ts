/** No output shows a password or token, also where the bytes do not say that they are one. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { diagnose, encodeFrame, maskBytes, secretsIn } from '../../../codec/index.ts'
import { bytesOf } from '../../../codec/testdata/fixtures.ts'
import { caseFiles } from '../../../codec/testdata/case-files.ts'
import { sweep } from '../../../codec/testdata/levels.ts'
import { runWith } from '../../testing/fake-io.ts'

const FORMATS = ['tree', 'hex', 'json', 'jsonl'] as const

/** The forms in which a text could be in the output. */
function formsOf(secret: string): string[] {
  const bytes = Buffer.from(secret)
  const hex = bytes.toString('hex')
  // Base64 depends on what is before the text.
  const base64 = [0, 1, 2].map((shift) =>
    Buffer.concat([Buffer.alloc(shift), bytes])
      .toString('base64')
      .slice(4, -4),
  )
  return [secret, hex, hex.replace(/..(?=.)/g, '$& '), ...base64]
}

async function expectHidden(input: Uint8Array, secret: string): Promise<void> {
  for (const format of FORMATS) {
    const { out, notes } = await runWith(['decode', '--format', format], input)
    for (const form of formsOf(secret)) expect(out + notes, format).not.toContain(form)
  }
}

describe.each(caseFiles().flatMap((one) => (one.expect.secrets ? [[one.id, one, one.expect.secrets] as const] : [])))(
  'the case %s',
  (_, { expect: { hex } }, secrets) => {
    it('has its secrets masked in every format', async () => {
      for (const secret of secrets) await expectHidden(bytesOf(hex ?? ''), secret)
    })
  },
)

it('masks what cannot be decoded of a SaslAuthenticate request, also in what would fit', async () => {
  const token = Buffer.from('\0shop\0pa55-w0rd')
  const header = Buffer.from('0024000000000002000473686f70', 'hex')
  // The last one is a whole body with compact lengths, which a fix writes again.
  const lengths = [['000f'], ['0000000000000f'], ['0f'], ['0000ff0f'], [''], ['10', '00']] as const
  for (const [length, end = ''] of lengths) {
    const rest = Buffer.concat([header, Buffer.from(length, 'hex'), token, Buffer.from(end, 'hex')])
    const size = Buffer.alloc(4)
    size.writeInt32BE(rest.length)
    await expectHidden(Buffer.concat([size, rest]), 'pa55-w0rd')
  }
})

describe('a SASL PLAIN message with only a size', () => {
  const secret = 'pa55-w0rd/längere'
  const token = Buffer.from(`\0shop\0${secret}`)
  const size = Buffer.alloc(4)
  size.writeInt32BE(token.length)
  const handshake = '000000150011000000000003000473696e6b0005504c41494e'

  it('is masked alone, after its handshake, before its response, and where its end is missing', async () => {
    const whole = Buffer.concat([size, token])
    await expectHidden(whole, secret)
    await expectHidden(whole.subarray(0, -4), 'pa55-w0rd')
    await expectHidden(Buffer.concat([bytesOf(handshake), whole]), secret)
    await expectHidden(Buffer.concat([whole, Buffer.alloc(4)]), secret)
  })

  it('is masked where the size has another form', async () => {
    const { length } = token
    for (const odd of [[0, length], [length], [length + 1], [2 * length], [length, 0], [length, 0, 0, 0]]) {
      const bytes = Buffer.concat([Buffer.from(odd), token])
      await expectHidden(bytes, secret)
      await expectHidden(Buffer.concat([bytesOf(handshake), bytes]), secret)
    }
  })
})

describe('a login request with a mistake', () => {
  const secret = 'pa55-w0rd/längere'
  const TOKENS = [`\0shop\0${secret}`, `n,,\x01auth=Bearer ${secret}\x01\x01`].map((token) => Buffer.from(token))
  const anyLogin = fc.record({ version: fc.integer({ min: 0, max: 2 }), authBytes: fc.constantFrom(...TOKENS) })
  const header = { correlationId: 4, clientId: 'sink' }
  const frameOf = ({ version, authBytes }: { version: number; authBytes: Uint8Array }): Uint8Array =>
    encodeFrame({ side: 'request', apiKey: 36, version, header, body: { authBytes } })
  const sized = (rest: Uint8Array): Buffer => {
    const size = Buffer.alloc(4)
    size.writeInt32BE(rest.length)
    return Buffer.concat([size, rest])
  }

  it('is masked wherever bytes between its API key and its token are wrong, missing or too many', async () => {
    const mistake = fc.record({
      login: anyLogin,
      at: fc.integer({ min: 8, max: 24 }),
      removed: fc.integer({ min: 0, max: 4 }),
      put: fc.uint8Array({ maxLength: 4, max: 40 }),
    })
    await fc.assert(
      fc.property(mistake, async ({ login, at, removed, put }) => {
        const bytes = frameOf(login)
        const start = Math.min(at, bytes.indexOf(login.authBytes[0]!, 18) - removed)
        const rest = [bytes.subarray(4, start), put, bytes.subarray(start + removed)]
        await expectHidden(sized(Buffer.concat(rest)), secret)
      }),
      { numRuns: sweep(16) },
    )
  })

  it('is masked where its end is missing, and with one more size or none', async () => {
    for (const authBytes of TOKENS)
      for (const version of [0, 1, 2]) {
        const bytes = frameOf({ version, authBytes })
        for (const input of [bytes.subarray(0, -1), bytes.subarray(0, -3), bytes.subarray(4), sized(bytes)])
          await expectHidden(input, secret)
      }
  })

  it('is masked in a diagnosis of several frames in one piece', () => {
    const handshake = encodeFrame({ side: 'request', apiKey: 17, version: 0, header, body: { mechanism: 'PLAIN' } })
    for (const authBytes of TOKENS)
      for (const next of [sized(authBytes), authBytes, frameOf({ version: 1, authBytes })]) {
        const { layout } = diagnose(Buffer.concat([handshake, next]))
        const shown = Buffer.from(maskBytes(layout.bytes, secretsIn(layout)))
        expect(shown.includes(secret)).toBe(false)
      }
  })
})
