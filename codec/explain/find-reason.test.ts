/** The cause below a rejected request decides whether that was malformed, or the broker may lack its version. */
import { describe, expect, it } from 'vitest'
import { explainText } from './explain-text.ts'

const [MALFORMED, LACKS_VERSION] = ['The request is malformed', 'The broker lacks this API or version']
const REJECTED =
  'org.apache.kafka.common.errors.InvalidRequestException: Error getting request for apiKey: API_VERSIONS, apiVersion: 3'
const FRAME = '\tat org.apache.kafka.common.requests.ApiVersionsRequest.parse(ApiVersionsRequest.java:118)'
const UNDERFLOW = 'Caused by: java.nio.BufferUnderflowException'

const listFirstCauses = (text: string): string[] =>
  explainText(text)!.answers.flatMap(({ name, causes }) => (name.endsWith('not understood') ? causes[0]!.title : []))

const LOGS: Record<string, (lines: string[]) => string> = {
  plain: (lines) => lines.join('\n'),
  Windows: (lines) => lines.join('\r\n'),
  'a time before each line': (lines) => lines.map((line) => `2026-11-03T09:14:07.311Z ${line}`).join('\n'),
  'a container before each line': (lines) => lines.map((line) => `kafka-1  | ${line}`).join('\n'),
  JSON: (lines) => JSON.stringify({ level: 'ERROR', exception: lines.join('\n') }),
  'one line': (lines) => lines.join(' '),
}

describe.each(Object.entries(LOGS))('a rejected request in a log: %s', (_, write) => {
  const withCause = (cause: string, frames: number): string =>
    write([REJECTED, ...Array.from({ length: frames }, () => FRAME), `Caused by: ${cause}`, FRAME, '\t... 4 more'])

  it.each([
    'java.nio.BufferUnderflowException',
    'java.lang.RuntimeException: non-nullable field clientSoftwareVersion was serialized as null',
    'java.lang.RuntimeException: Error reading byte array of 98 byte(s): only 12 byte(s) available',
    'java.lang.IllegalArgumentException: Varint is too long, the most significant bit in the 5th byte is set',
  ])('is malformed after %s', (cause) => {
    for (const frames of [0, 40]) expect(listFirstCauses(withCause(cause, frames))).toEqual([MALFORMED])
  })

  it.each([
    'java.lang.IllegalArgumentException: Invalid version for API key 18: 3',
    "org.apache.kafka.common.errors.UnsupportedVersionException: Can't read version 3 of ApiVersionsRequestData",
    'java.lang.AssertionError: ApiKey API_VERSIONS is not currently handled in `parseRequest`',
    'java.lang.IllegalArgumentException: Unexpected api key: 95',
  ])('may have a version that the broker lacks after %s', (cause) => {
    expect(listFirstCauses(withCause(cause, 1))).toEqual([LACKS_VERSION])
  })

  it('does not get the cause of the next request', () => {
    const text = write([REJECTED.replace('API_VERSIONS', 'METADATA'), FRAME, REJECTED, UNDERFLOW])
    expect(listFirstCauses(text)).toEqual([LACKS_VERSION, MALFORMED])
  })
})

it.each([
  '[2026-11-03 09:14:08,002] Failed to roll the log',
  'kafka-1  | [09:14:08] WARN Failed to roll the log',
  'java.io.IOException: Failed to roll the log',
])('a cause below the entry "%s" is not that of the request', (entry) => {
  expect(listFirstCauses([REJECTED, FRAME, entry, FRAME, UNDERFLOW].join('\n'))).toEqual([LACKS_VERSION])
})

it('a cause about the version counts also if it is wrapped, or below another', () => {
  const wrapped = 'Caused by: java.lang.IllegalArgumentException:\nInvalid version for API key 18: 3'
  expect(listFirstCauses([REJECTED, wrapped].join('\n'))).toEqual([LACKS_VERSION])
  expect(listFirstCauses([REJECTED, UNDERFLOW, wrapped].join('\n'))).toEqual([LACKS_VERSION])
})
