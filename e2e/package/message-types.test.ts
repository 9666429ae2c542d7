/** The entry `wirescope/messages`, and the types of what the encoders take. */
import { inspect } from 'node:util'
import { expect, it } from 'vitest'
import { decodeMessage, getMessage, listMessages, valueOf } from '../../codec/index.ts'
import { bytesOf, messageVectors, unknownTagVectors, type Vector } from '../../codec/testdata/fixtures.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { reportApi } from './compat/api-report.mjs'
import { runProgram, typeErrors } from './programs.ts'

/** A value as source code. Only its types matter, so bytes are empty. */
function toSource(value: unknown): string {
  if (value instanceof Uint8Array) return 'bytes'
  if (Array.isArray(value)) return `[${value.map(toSource).join()}]`
  if (typeof value === 'string') return "''"
  if (typeof value !== 'object' || value === null) return inspect(value)
  return `{${Object.entries(value)
    .map(([key, member]) => `${key}:${toSource(member)}`)
    .join()}}`
}

function toChecks({ message, version, body }: Vector): string[] {
  const source = toSource(valueOf(decodeMessage(getMessage(message), version, bytesOf(body))))
  return [`<${version}>`, ''].map((parameter) => `(${source}) satisfies M.${message}${parameter};`)
}

it('has types that the decoded vectors satisfy, with and without their version', () => {
  const checks = new Set(sweep([...messageVectors(), ...unknownTagVectors()]).flatMap(toChecks))
  expect(checks.size).toBeGreaterThan(500)
  const head = "import type * as M from 'wirescope/messages'\ndeclare const bytes: Uint8Array;"
  expect(typeErrors([head, ...checks].join('\n'))).toEqual([])
})

it('exports the messages and Input, and no code', () => {
  const exported = reportApi('lib').flatMap((line) => /^wirescope\/messages:(\w+)/.exec(line)?.[1] ?? [])
  expect(exported.sort()).toEqual([...listMessages().map(({ name }) => name), 'Input'].sort())
  expect(runProgram("console.log(Object.keys(await import('wirescope/messages')).length)")).toBe('0')
})

it('is exact with a version, hides its helpers, and fits the encoders as an interface does', () => {
  const code = `
    import { decodeFrame, encodeFrame, encodeMessage, getMessage, valueOf } from 'wirescope/codec'
    import type { Value } from 'wirescope/codec'
    import type { Input, MetadataRequest, MetadataResponse } from 'wirescope/messages'
    // @ts-expect-error
    import type { Tags } from 'wirescope/messages'
    // @ts-expect-error
    import type { MetadataResponse_MetadataResponseTopic } from 'wirescope/messages'

    const { header = {}, body } = valueOf(decodeFrame(new Uint8Array()))
    for (const field of Object.values(header)) field satisfies number
    header.requestApiKey satisfies number
    const [v9, v12, any] = [body as MetadataResponse<9>, body as MetadataResponse<12>, body as MetadataResponse]
    v9.topics[0].name satisfies string
    // @ts-expect-error It is nullable from v12 on.
    v12.topics[0].name satisfies string
    // @ts-expect-error Only v13 has it.
    v12.errorCode
    // @ts-expect-error Not all versions have it.
    any.throttleTimeMs satisfies number

    const frame = { side: 'request', apiKey: 'Metadata', version: 12 } as const
    const input: Input<MetadataRequest<12>> = { topics: [{ name: 'orders' }] }
    encodeFrame({ ...frame, body: input })
    encodeFrame({ ...frame, side: 'response', body: any })

    interface Topic { name: string; topicId?: string }
    interface Body { topics: readonly Topic[] | null }
    interface Header { correlationId: number }
    declare const own: { header: Header; body: Body }
    encodeFrame({ ...frame, ...own })
    encodeMessage(getMessage('MetadataRequest'), 12, own.body)
    const parse = <T,>(text: string): T => JSON.parse(text)
    const log = (value: Value) => value
    const wrapFrame: typeof encodeFrame = (frame) => encodeFrame({ ...frame, body: log(frame.body) })
    const wrapMessage: typeof encodeMessage = (...all) => encodeMessage(...all)
    wrapFrame({ ...frame, body: parse('{}') })
    wrapMessage(getMessage('MetadataRequest'), 12, parse('{}'))
    // @ts-expect-error An await is missing.
    encodeFrame({ ...frame, body: { records: Promise.resolve(new Uint8Array()) } })`
  expect(typeErrors(code)).toEqual([])
})
