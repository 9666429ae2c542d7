/** A secret stays masked however its text is read, by the CLI and by the library. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { encodeFrame, hexEncode, utf8Encode } from '../../codec/index.ts'
import { fieldLines, findFrames, maskSecrets } from '../../codec/public/index.ts'
import { alterBroker, findLeak } from '../../codec/testdata/planted-secrets.ts'
import { runWith } from '../testing/fake-io.ts'

const SECRET = 'QzXgWvJqZxGjQwXzJvGq'
const toLogin = (password: string): Buffer => {
  const [header, body] = [{ correlationId: 1, clientId: 'app' }, { authBytes: utf8Encode(`\0mia\0${password}`) }]
  return Buffer.from(encodeFrame({ side: 'request', apiKey: 36, version: 1, header, body }))
}
const LOGIN = toLogin(SECRET)
const HELLO = '0000000f0012000000000002000568656c6c6f'
const FORMATS = ['tree', 'json', 'hex', 'markdown']

async function printAll(args: readonly string[], input: string | Uint8Array): Promise<string> {
  let all = ''
  for (const format of FORMATS) {
    const { out, notes } = await runWith(['decode', '-f', format, ...args], input)
    all += out + notes
  }
  return all
}

/** Also where the output has the characters of the text as bytes. */
const findAnyLeak = (output: string): string | undefined =>
  findLeak(output, SECRET) ??
  findLeak(Buffer.from(output.replace(/\b[\da-f]{4} {2}|[^\da-f]/g, ''), 'hex'), SECRET) ??
  (output.match(/[\da-f]{40,}/g) ?? []).map((hex) => findLeak(Buffer.from(hex, 'hex'), SECRET)).find(Boolean)

const TEXTS = {
  hex: hexEncode(LOGIN),
  base64: LOGIN.toString('base64'),
  'hex that is cut inside a byte': hexEncode(LOGIN).slice(0, -21),
  'hex below a password': `password=other\n${hexEncode(LOGIN)}`,
  'hex below 500 frames': `${`${HELLO}\n`.repeat(500)}${hexEncode(LOGIN)}`,
}

describe.each(Object.entries(TEXTS))('a login as %s', (_, text) => {
  it.each(['binary', 'hex', 'base64', 'console-consumer'])('is masked in the form %s', async (form) => {
    expect(findAnyLeak(await printAll(['--form', form], text))).toBeUndefined()
    expect(findAnyLeak((await runWith(['records', '--form', form], text)).out)).toBeUndefined()
  })

  it('is masked in its detected form', async () => expect(findAnyLeak(await printAll([], text))).toBeUndefined())

  it.each([undefined, 'binary'] as const)('is masked in the layouts of findFrames, in the form %s', async (form) => {
    for await (const { layout, foreign } of (await findFrames(text, form && { form })).frames) {
      const shown = [...fieldLines(layout), hexEncode(maskSecrets(layout)), JSON.stringify(foreign)]
      expect(findAnyLeak(shown.join('\n'))).toBeUndefined()
    }
  })
})

it('shows the text of a login with --show-secrets, and a text without a secret anyway', async () => {
  const hexOf = async (text: string, ...more: string[]): Promise<string> =>
    (await runWith(['decode', '--form', 'binary', '-f', 'json', ...more], text)).out
  expect(await hexOf(TEXTS.hex, '--show-secrets')).toContain(hexEncode(utf8Encode(TEXTS.hex)))
  expect(await hexOf(HELLO)).toContain(hexEncode(utf8Encode(HELLO)))
})

it('leaves the frames beside a login alone in a chosen form', async () => {
  const text = `${HELLO}\n${TEXTS.hex}\n${HELLO.slice(0, -4)}`
  expect((await runWith(['decode', '--form', 'hex'], text)).out).toBe((await runWith(['decode'], text)).out)
})

it('marks what an error message repeats in the layout of findFrames', async () => {
  const text = alterBroker('ssl.key.password', SECRET, 4, `Cannot use ${SECRET}`).map((frame) => hexEncode(frame))
  const layouts = (await Array.fromAsync((await findFrames(text.join('\n'))).frames)).map(({ layout }) => layout)
  expect(layouts.map((layout) => findLeak(maskSecrets(layout), SECRET))).toEqual([undefined, undefined])
})

const HEAD = 'Host: shop.example\r\nUser-Agent: curl/8\r\nAccept: */*\r\nContent-Type: text/plain\r\n'

describe.each([
  ['query', `GET /orders?sig=${SECRET} HTTP/1.1\r\n${HEAD}\r\n`],
  ['truncated query', `GET /?${SECRET}`],
  ['header', `GET /orders HTTP/1.1\r\nX-Api-Key: ${SECRET}\r\n${HEAD}Cookie: id=${SECRET}\r\n\r\n`],
  ['folded header', `GET /orders HTTP/1.1\n${HEAD}X-Sig: a\n ${SECRET}\n\n`],
  ['header in base64', `GET /orders HTTP/1.1\r\n${HEAD}X-Sig: ${btoa(`\0\0${SECRET}${SECRET}`)}\r\n\r\n`],
  ['last of 500 headers', `GET /orders HTTP/1.1\r\n${HEAD}${'X-A: b\r\n'.repeat(499)}X-Sig: ${SECRET}\r\n\r\n`],
  ['body', `POST /orders HTTP/1.1\r\n${HEAD}\r\npin=${SECRET}\r\n\r\nHost: ${SECRET}`],
  ['header behind a proxy', `PROXY TCP4 10.0.0.1 10.0.0.2 1 2\r\nPROPFIND /orders HTTP/1.1\r\n${HEAD}X-Sig: ${SECRET}`],
])('the %s of an HTTP request', (_, request) => {
  it.each([request, hexEncode(utf8Encode(request))])('is masked, and the harmless headers are not', async (text) => {
    const output = await printAll([], text)
    expect(findLeak(output, SECRET)).toBeUndefined()
    if (request.includes(HEAD)) expect(output).toContain(hexEncode(utf8Encode(HEAD)))
  })

  it('is shown with --show-secrets', async () => {
    const { out } = await runWith(['decode', '-f', 'json', '--show-secrets'], hexEncode(utf8Encode(request)))
    expect(out).toContain(hexEncode(utf8Encode(request)))
  })
})

it("leaves an HTTP request in an application's record alone", async () => {
  const line = JSON.stringify({ topic: 'access', partition: 0, offset: 1, key: null, payload: 'GET /a?b=c HTTP/1.1' })
  for (const command of ['decode', 'records']) expect((await runWith([command], line)).out).toContain('/a?b=c')
})

describe.each(['Роза-', 'voilà-', '你好-', '\u00a0'])('a password that begins with %s', (start) => {
  const frames = alterBroker('log.retention.ms', '1', 4, `Invalid value password=${start}${SECRET} for config`)

  it.each(['pcapng', 'jsonl', 'raw'])('is masked whole as %s', async (format) => {
    const { bytes } = await runWith(['frames', '-f', format], frames.map((frame) => hexEncode(frame)).join('\n'))
    const saved = (await runWith(['frames', '-f', 'raw', '--show-secrets'], bytes)).bytes
    const asterisks = '*'.repeat(utf8Encode(start + SECRET).length)
    expect(Buffer.from(saved).toString()).toContain(`password=${asterisks} for config`)
  })
})

it('masks the passwords of a recorded response', async () => {
  const { out } = await runWith(
    ['frames', '-f', 'pcapng'],
    readFileSync('codec/testdata/secrets/echoed-password.pcapng'),
  )
  expect(out).toContain('Invalid value password=*')
  expect(out).not.toContain('Tr0ub4dor')
})
