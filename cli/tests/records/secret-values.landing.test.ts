/** What the masking of texts hides stays masked where a text gives it as a record. */
import { describe, expect, it } from 'vitest'
import { logOf } from '../../../codec/testdata/paste/long-logs.ts'
import { runWith } from '../../testing/fake-io.ts'

const SECRET = 'madeUp77word99xyz'
const record = (value: string, headers: string): string =>
  `ConsumerRecord(topic='orders', partition=0, offset=1, timestamp=1, timestamp_type=0, key=b'k1', value=b'${value}', headers=[${headers}])`

/** Each also has the word "paid", which must stay. */
const LINES = {
  'a header': `headers=[(b'authorization', b'Bearer ${SECRET}')] value=b'{"state": "paid"}'`,
  'a basic login': `headers=[(b'Authorization', b'Basic ${SECRET}')] value=b'{"state": "paid"}'`,
  'a value after its name': `headers=[('api-token', b'${SECRET}')] value=b'{"state": "paid"}'`,
  'a token alone': `got b'Bearer ${SECRET}' for b'{"state": "paid"}'`,
  'a property': `got b'password=two ${SECRET}' for b'{"state": "paid"}'`,
  'a member of JSON': `got b'{"password": "${SECRET}", "state": "paid"}'`,
  "a printed record's header": record('is paid', `('authorization', b'Bearer ${SECRET}')`),
  "a printed record's value": record(`{"password": "${SECRET}", "state": "paid"}`, ''),
  'a line of kcat': JSON.stringify({
    topic: 'orders',
    partition: 0,
    offset: 1,
    headers: ['authorization', `Bearer ${SECRET}`],
    key: null,
    payload: JSON.stringify({ token: SECRET, state: 'paid' }),
  }),
}

const COMMANDS = ['records', 'records -f jsonl', 'frames -f jsonl', 'decode', 'decode -f json', 'decode -f hex']
const shows = (output: string, text: string): boolean =>
  output.includes(text) || output.replaceAll(' ', '').includes(Buffer.from(text).toString('hex'))

describe.each(Object.entries(LINES))('a secret in %s', (_, line) => {
  const logWith = (count: number): string => logOf(3 * count, (i) => i % 3 === 1 && line).join('\n')

  it.each(COMMANDS)('is masked by %s, unless it is asked for', async (command) => {
    const { out, notes } = await runWith(command.split(' '), logWith(3))
    expect([shows(out + notes, SECRET), shows(out, 'paid')]).toEqual([false, true])
  })

  it.each([1, 3, 500])('is masked in each of %i lines, and shown with --show-secrets', async (count) => {
    expect((await runWith(['records'], logWith(count))).out).not.toContain(SECRET)
    const { out } = await runWith(['records', '--show-secrets'], logWith(count))
    expect(out.split('\n').filter((one) => one.includes(SECRET))).toHaveLength(count)
  })

  it('is not found by a filter', async () => {
    expect((await runWith(['records', '--filter', `value:${SECRET}`], logWith(1))).out).toBe('')
  })
})

it.each([
  `got b'{"key": "k1", "passed": true}'`,
  `got b'Bearer authentication is off'`,
  record('paid', `('partition-key', b'k1')`),
])('masks nothing in %s', async (line) => {
  const log = logOf(3, (i) => i === 1 && line).join('\n')
  const [masked, shown] = [await runWith(['records'], log), await runWith(['records', '--show-secrets'], log)]
  expect(masked.out).toBe(shown.out)
  expect(masked.out).toContain('value=')
})
