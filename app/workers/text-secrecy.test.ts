/** The law of a pasted text: wherever a cut falls in a frame's secret, and whatever stands around it, it has a secret. */
import { describe, expect, it } from 'vitest'
import { encodeFrame, hexEncode, utf8Encode } from '../../codec/index.ts'
import { readText } from './engine.ts'
import { sweep } from '../../codec/testdata/levels.ts'

const PASSWORD = 'Zq7madeUpVcNpjH9xKw4Lm2Rt6'
const header = { correlationId: 1, clientId: 'app' }
const toRequest = (apiKey: number, body: Parameters<typeof encodeFrame>[0]['body']): Buffer =>
  Buffer.from(encodeFrame({ side: 'request', apiKey, version: 1, header, body }))
const LOGIN = toRequest(36, { authBytes: utf8Encode(`\0alice\0${PASSWORD}`) })
const TOPIC_CONFIG = toRequest(44, {
  resources: [{ resourceType: 2, resourceName: 'a', configs: [{ name: 'cleanup.policy', value: PASSWORD }] }],
})
const HELLO = '0000000f0012000000000002000568656c6c6f'

const toPairs = (bytes: Buffer): string[] => hexEncode(bytes, ' ').split(' ')
const toEscapes = (bytes: Buffer): string => `\\x${toPairs(bytes).join('\\x')}`
const toRows = (bytes: Buffer, format: (row: Buffer) => string): string =>
  Array.from({ length: Math.ceil(bytes.length / 16) }, (_, i) => {
    const row = bytes.subarray(16 * i, 16 * i + 16)
    const characters = row.length < 16 ? '' : `  ${row.toString('latin1').replace(/[^ -~]/g, '.')}`
    return (16 * i).toString(16).padStart(8, '0') + format(row) + characters
  }).join('\n')

/** Each writes the start of a frame, without what would close it. */
const IN_LINE: Record<string, (bytes: Buffer) => string> = {
  hex: (bytes) => bytes.toString('hex'),
  pairs: (bytes) => toPairs(bytes).join(' '),
  colons: (bytes) => toPairs(bytes).join(':').toUpperCase(),
  groups: (bytes) => bytes.toString('hex').replace(/.{8}(?=.)/g, '$& '),
  'wrapped hex': (bytes) => bytes.toString('hex').replace(/.{60}(?=.)/g, '$&\n'),
  base64: (bytes) => bytes.toString('base64').replace(/=/g, ''),
  Python: (bytes) => `b'${toEscapes(bytes)}`,
  repr: (bytes) => `b'${bytes.toString('latin1').replace(/[^ -~]/g, (one) => toEscapes(Buffer.from(one)))}`,
  Java: (bytes) => `[${bytes.join(', ')}`,
  Go: (bytes) => `[${bytes.join(' ')}`,
  C: (bytes) => `{0x${toPairs(bytes).join(', 0x')}`,
  Node: (bytes) => `<Buffer ${toPairs(bytes).join(' ')}`,
  'hex in JSON': (bytes) => `{"level":"debug","frame":"${bytes.toString('hex')}`,
  'base64 in JSON': (bytes) => `{"level":"debug","frame":"${bytes.toString('base64').replace(/=/g, '')}`,
  strace: (bytes) => `write(7, "${toEscapes(bytes)}`,
}
const DUMPS: typeof IN_LINE = {
  xxd: (bytes) => toRows(bytes, (row) => `: ${row.toString('hex').replace(/.{4}(?=.)/g, '$& ')}`),
  hexdump: (bytes) => toRows(bytes, (row) => `  ${toPairs(row).join(' ')}`),
}

const LINES = ['%', `%\nsend ${HELLO}`, `%\n${HELLO}`, `${HELLO}\n%`]
const WORDS = ['send %... (truncated)', 'frame: % more words']

const ignoreStep = (): void => undefined

/** Four cuts in a row end at every place of a byte in hex, and of a group in base64. */
async function listVerdicts(
  frame: Buffer,
  form: string,
  surroundings: readonly string[],
  verdict: 'hasSecrets' | 'hasSecretBytes',
) {
  const start = (IN_LINE[form] ?? DUMPS[form]!)(frame.subarray(0, frame.indexOf(PASSWORD) + 15))
  const verdicts: { text: string; hasSecrets: boolean }[] = []
  for (const around of surroundings)
    for (let cut = 0; cut < 4; cut++) {
      const text = around.replace('%', () => start.slice(0, start.length - cut))
      verdicts.push({ text, hasSecrets: (await readText(text, {}, ignoreStep))[verdict] })
    }
  return verdicts
}

describe.each(sweep(Object.keys({ ...IN_LINE, ...DUMPS }), { quick: 3, landing: Infinity }))(
  'a truncated frame as %s',
  (form) => {
    it('has the secret of a login', async () => {
      const verdicts = await listVerdicts(LOGIN, form, form in DUMPS ? LINES : [...LINES, ...WORDS], 'hasSecretBytes')
      expect(verdicts.filter(({ hasSecrets }) => !hasSecrets)).toEqual([])
    })

    it('has none in a topic’s config', async () => {
      const verdicts = await listVerdicts(TOPIC_CONFIG, form, ['%... (truncated)'], 'hasSecrets')
      expect(verdicts.filter(({ hasSecrets }) => hasSecrets)).toEqual([])
    })
  },
)

it.each([
  ['a password in the words', `password=${PASSWORD}\n${HELLO}`, false],
  ['a password without any bytes', `password=${PASSWORD}`, false],
  ['a login', hexEncode(LOGIN), true],
  ['a cut login below a password', `password=${PASSWORD}\n${hexEncode(LOGIN).slice(0, -9)}`, true],
  ['a key log', `CLIENT_RANDOM ${'ab'.repeat(32)} ${'cd'.repeat(48)}`, true],
])('tells whether the secret of %s is in bytes', { tags: 'landing' }, async (_, text, hasSecretBytes) => {
  expect(await readText(text, {}, ignoreStep)).toMatchObject({ hasSecrets: true, hasSecretBytes })
})

it('finds a secret after a word that stops the reading', { tags: 'landing' }, async () => {
  expect((await readText(`{"f":"${hexEncode(LOGIN)}"}`, {}, ignoreStep)).hasSecrets).toBe(true)
})

it.each([
  ['form', { form: 'base64' }],
  ['part with the secret alone', { part: { start: 2 * LOGIN.indexOf(PASSWORD), end: 2 * LOGIN.length } }],
] as const)('masks all that a chosen %s gives', { tags: 'landing' }, async (_, choice) => {
  const { hasSecrets, frames } = await readText(hexEncode(LOGIN), choice, ignoreStep)
  expect([hasSecrets, ...frames.map(({ marks }) => marks)]).toEqual([true, [['*', 'secret']]])
})
