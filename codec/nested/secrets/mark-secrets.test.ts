import { describe, expect, it } from 'vitest'
import { decodeAs, encodeFrame, layoutToText, secretsIn, utf8Encode } from '../../index.ts'

const PASSWORD = 'hunter2-s3cr3t'
const VERSIONS = [0, 1, 2] as const

const login = (version: number, authBytes = utf8Encode(`\0alice\0${PASSWORD}`)): Uint8Array =>
  encodeFrame({
    side: 'request',
    apiKey: 36,
    version,
    header: { correlationId: 3, clientId: 'cli' },
    body: { authBytes },
  })

/** The frame with other bytes in place of `count` bytes, and with a size that fits. */
function changed(frame: Uint8Array, at: number, count: number, ...others: number[]): Uint8Array {
  const bytes = Uint8Array.from([...frame.subarray(0, at), ...others, ...frame.subarray(at + count)])
  new DataView(bytes.buffer).setInt32(0, bytes.length - 4)
  return bytes
}

/** What a reader sees of a request: the text of its bytes, with asterisks where they are masked. */
function seen(bytes: Uint8Array): string {
  const shown = bytes.slice()
  for (const { start, end } of secretsIn(decodeAs(bytes, { format: 'size+header+body', side: 'request' })))
    shown.fill(0x2a, start, end)
  return new TextDecoder().decode(shown)
}

describe.each(VERSIONS)('a SaslAuthenticate request v%i', (version) => {
  const frame = login(version)
  const token = new TextDecoder().decode(frame).indexOf('\0alice')

  it('does not show its password if a byte before the token is missing, added or wrong', () => {
    for (let at = 4; at < token; at++)
      for (const bytes of [
        changed(frame, at, 1),
        changed(frame, at, 0, 0),
        changed(frame, at, 1, 19),
        changed(frame, at, 1, 255),
      ])
        expect(seen(bytes), `${String(at)}: ${bytes.join(' ')}`).not.toMatch(/hunter2|s3cr3t/)
  })

  it('shows its header, and in text only that there is a secret', () => {
    const bytes = changed(frame, token - 1, 1, 99)
    expect(seen(bytes)).toContain('cli')
    const text = layoutToText(decodeAs(bytes, { format: 'size+header+body', side: 'request' }))
    expect(text).toContain('"cli"')
    expect(text).toContain('undecoded bytes = ••••••••')
  })
})

it('masks a token of OAUTHBEARER in a request whose API key is wrong', () => {
  const frame = login(1, utf8Encode(`n,,\u0001auth=Bearer ${PASSWORD}\u0001\u0001`))
  expect(seen(changed(frame, 4, 1, 9))).not.toContain(PASSWORD)
})
