/** Log lines of the Java client with other text around them: every value of the message is there, and no value has other text in it. */
import { describe, expect, it } from 'vitest'
import { hexEncode } from '../../bytes/hex.ts'
import { encodeFrame, isInputProblem, parseInput } from '../../index.ts'
import type { StructValue } from '../../index.ts'

interface Logged {
  readonly name: string
  readonly apiKey: number
  readonly version: number
  readonly printed: string
  readonly body: StructValue
}

/** The last value is a string, strings without quotes, null, and a number. */
const MESSAGES: readonly Logged[] = [
  {
    name: 'ADD_OFFSETS_TO_TXN',
    apiKey: 25,
    version: 3,
    printed: "AddOffsetsToTxnRequestData(transactionalId='audit', producerId=7, producerEpoch=2, groupId='my group')",
    body: { transactionalId: 'audit', producerId: 7n, producerEpoch: 2, groupId: 'my group' },
  },
  {
    name: 'DELETE_GROUPS',
    apiKey: 42,
    version: 2,
    printed: 'DeleteGroupsRequestData(groupsNames=[one, two])',
    body: { groupsNames: ['one', 'two'] },
  },
  {
    name: 'HEARTBEAT',
    apiKey: 12,
    version: 4,
    printed: "HeartbeatRequestData(groupId='depot', generationId=4, memberId='app-1-77', groupInstanceId=null)",
    body: { groupId: 'depot', generationId: 4, memberId: 'app-1-77', groupInstanceId: null },
  },
  {
    name: 'DELETE_TOPICS',
    apiKey: 20,
    version: 5,
    printed: 'DeleteTopicsRequestData(topics=[], topicNames=[a-b, tmp], timeoutMs=45000)',
    body: { topicNames: ['a-b', 'tmp'], timeoutMs: 45000 },
  },
]

const lineOf = ({ name, version, printed }: Logged): string =>
  `[AdminClient clientId=ops] Sending ${name} request with header RequestHeader(apiKey=${name}, apiVersion=${version}, clientId=ops, correlationId=127, headerVersion=2) and timeout 30000 to node 3: ${printed}`

const frameOf = ({ apiKey, version, body }: Logged): string =>
  hexEncode(encodeFrame({ side: 'request', apiKey, version, header: { correlationId: 127, clientId: 'ops' }, body }))

/** The frames without holes, or the problem. */
function framesIn(text: string): readonly string[] {
  const result = parseInput(text)
  if (isInputProblem(result)) return [result.problem]
  return result.chunks.map(({ bytes, holes }) => hexEncode(bytes) + (holes.length > 0 ? ' and holes' : ''))
}

const LAYOUTS = [
  '{"level":"DEBUG","message":"%s"}',
  '{"message":"%s","logger_name":"org.apache.kafka.clients.NetworkClient","thread":"main (\'a\')"}',
  '{"log":"%s\\n","stream":"stdout"}',
  '"%s"',
  "'%s'",
  "('%s')",
  '`%s`',
  '`%s` is the last line',
  '<code>%s</code>',
  '<td>%s</td><td>main</td>',
  '**%s**',
  '[%s]',
  '(%s)',
  '| DEBUG | %s|',
  '| DEBUG |%s| main |',
  '%s.',
  '%s;',
  '%s,',
  '%s, and then it hangs',
  "%s, and then 'it' hangs (see 'x')",
  '%s]',
  "%s')",
  '%s...',
  '%s (o.a.k.c.NetworkClient:585)',
  '%s (see also [this])',
  '%s traceId=1, spanId=[d]',
  '%s"\n{"a":[1]}',
]

describe('a log line of the Java client', () => {
  it.each(LAYOUTS)('has all its values in %j', (layout) => {
    for (const message of MESSAGES)
      expect(framesIn(layout.replace('%s', () => lineOf(message))), message.name).toEqual([frameOf(message)])
  })

  it('has all its values beside another one on the same line', () => {
    const two = [MESSAGES[0]!, ...MESSAGES]
    for (const between of [', ', ' ', '; ', '","', '), ('])
      expect(framesIn(two.map(lineOf).join(between)), between).toEqual(two.map(frameOf))
  })
})

describe('a token that the client does not print', () => {
  const chunkOf = (text: string) => {
    const result = parseInput(text)
    return isInputProblem(result) ? undefined : result.chunks[0]
  }
  const header = (name: string) =>
    `request with header RequestHeader(apiKey=${name}, apiVersion=2, clientId=ops, correlationId=1, headerVersion=2)`

  it.each([
    ['RENEW_DELEGATION_TOKEN', 'RenewDelegationTokenRequestData(hmac=[], renewPeriodMs=5)'],
    ['EXPIRE_DELEGATION_TOKEN', 'ExpireDelegationTokenRequestData(hmac=[], expiryTimePeriodMs=5)'],
  ])('is missing in the request: %s', (name, printed) => {
    const chunk = chunkOf(`Sending ${header(name)} and timeout 30000 to node 3: ${printed}`)
    // The size is not known either. After the token come eight bytes and the tag buffer.
    expect(chunk?.holes).toEqual([{ at: 0, length: 4 }, { at: chunk!.bytes.length - 9 }])
  })

  it('is empty in a response that has none', () => {
    const printed = `CreateDelegationTokenResponseData(errorCode=58, principalType='', principalName='', tokenRequesterPrincipalType='', tokenRequesterPrincipalName='', issueTimestampMs=0, expiryTimestampMs=0, maxTimestampMs=0, tokenId='', hmac=[], throttleTimeMs=0)`
    expect(
      chunkOf(`Received response from node 3 for ${header('CREATE_DELEGATION_TOKEN')}: ${printed}`)?.holes,
    ).toEqual([])
  })
})

/** With line breaks in place of spaces, as mail programs write long lines. */
function wrapped(text: string, width: number): string {
  const lines = ['']
  for (const word of text.split(' ')) {
    const line = lines.at(-1)!
    if (line !== '' && line.length + word.length >= width) lines.push(word)
    else lines[lines.length - 1] = line === '' ? word : `${line} ${word}`
  }
  return lines.join('\n')
}

const inJson = (text: string): string => JSON.stringify({ level: 'DEBUG', message: text, thread: 'main' })

const ENTITIES: Partial<Record<string, string>> = { "'": '&#39;', '"': '&quot;', '&': '&amp;', '<': '&lt;' }

const CHANGES: Record<string, (text: string) => string> = {
  'wrapped by a mail program': (text) => wrapped(text, 72),
  'wrapped and indented': (text) => wrapped(text, 90).replaceAll('\n', '\r\n    '),
  'wrapped in a quoted reply': (text) => wrapped(text, 60).replace(/^/gm, '> '),
  'wrapped between sentences': (text) => `This is in the log:\n\n${wrapped(text, 72)}\n\nand then it closes.`,
  'broken by a terminal': (text) => text.replace(/.{80}/g, '$&\n'),
  'broken by a terminal, without spaces at the ends': (text) => text.replace(/.{61}/g, '$&\n').replace(/ +\n/g, '\n'),
  'with typographic marks': (text) => text.replace(/='/g, '=‘').replaceAll("'", '’'),
  'with closing typographic marks only': (text) => text.replaceAll("'", '’'),
  'with no-break spaces': (text) => text.replaceAll(' ', '\u00a0'),
  'in HTML': (text) => `<code>${text.replace(/['"&<]/g, (mark) => ENTITIES[mark]!)}</code>`,
  'in JSON': inJson,
  'in JSON with escaped marks': (text) => inJson(text).replaceAll("'", '\\u0027').replaceAll('=', '\\u003d'),
}

describe('a log line that was changed while it was copied', () => {
  const escaped: Logged = {
    name: 'ADD_OFFSETS_TO_TXN',
    apiKey: 25,
    version: 3,
    printed: `AddOffsetsToTxnRequestData(transactionalId='a "b" \\n <c> & d', producerId=7, producerEpoch=2, groupId='"')`,
    body: { transactionalId: 'a "b" \\n <c> & d', producerId: 7n, producerEpoch: 2, groupId: '"' },
  }

  it.each(Object.entries(CHANGES))('has the same frame: %s', (_, change) => {
    for (const message of [...MESSAGES, escaped])
      expect(framesIn(change(lineOf(message))), message.name).toEqual([frameOf(message)])
  })
})

describe('a log line that cannot be read', () => {
  const line = lineOf(MESSAGES[2]!)

  it.each([
    ['of an unknown version', line.replace('apiVersion=4', 'apiVersion=99')],
    ['of an unknown message', line.replace('HeartbeatRequest', 'HeartRequest')],
    ['without its header', line.slice(line.indexOf('HeartbeatRequestData'))],
    ['without its message', line.slice(0, line.indexOf(' and timeout'))],
  ])('is named as such, and gives no bytes: %s', (_, text) => {
    for (const change of [(same: string) => same, ...Object.values(CHANGES).slice(0, 4)])
      expect(framesIn(change(text))).toEqual(['log-line'])
  })

  it('does not hide the bytes beside it', () => {
    const other = line.replace('apiVersion=4', 'apiVersion=99')
    expect(framesIn(`${other}\n0000000a00120000000000010000`)).toEqual(['0000000a00120000000000010000'])
  })

  it.each(['throttleTimeMs=0, errorCode=27)', 'errorCode=0, groupInstanceId=\nnull', "groupInstanceId='a'"])(
    'gives no bytes of its names: %j',
    (text) => {
      expect(framesIn(text)).toEqual(['no-bytes'])
    },
  )
})
