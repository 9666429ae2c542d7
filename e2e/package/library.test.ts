/** Tests the built library as users import it: in plain Node, with its types alone, and through a bundler. */
import { readFileSync } from 'node:fs'
import { build, type Rolldown } from 'vite'
import { expect, it } from 'vitest'
import { runProgram, typeErrors, writeProgram } from './programs.ts'

const MANUAL = readFileSync('docs/library.md', 'utf8')
const MANUAL_EXAMPLES = [...MANUAL.matchAll(/^```[jt]s\n(.*?)^```$/gms)].map(([, code = '']) => code)

const EXAMPLE = `
import { layoutToText } from 'wirescope'
import { decodeFrame, encodeFrame, encodeMessage, getMessage, sampleValue } from 'wirescope/codec'

const schema = getMessage('OffsetDeleteRequest')
const body = sampleValue(schema, 0, 'smallest')
const frame = encodeFrame({ side: 'request', apiKey: 47, version: 0, body })
const layout = decodeFrame(frame, { side: 'request' })
export const seen = [encodeMessage(schema, 0, body).length, frame.length, layout.problems.length, layoutToText(layout).length > 0]
`

it('encodes and decodes in plain Node, with both entries together', () => {
  expect(JSON.parse(runProgram(`${EXAMPLE}\nconsole.log(JSON.stringify(seen))`))).toEqual([16, 30, 0, true])
})

it('declares types that need neither browser nor Node', () => {
  expect(typeErrors(EXAMPLE)).toEqual([])
})

it('names error codes and verifies CRCs without a load call', () => {
  const output = runProgram(`
    import { decodeMessage, decodeRecords, encodeRecords, getMessage, meaningOf } from 'wirescope/codec'
    const layout = decodeMessage(getMessage('HeartbeatResponse'), 0, Uint8Array.of(0, 25))
    const batch = await encodeRecords([{ records: [] }])
    batch[17] ^= 1
    console.log(meaningOf(layout, layout.row('body.ErrorCode')), decodeRecords(batch).problems[0].code)`)
  expect(output).toBe('UNKNOWN_MEMBER_ID crc-mismatch')
})

it('prints what the examples in the manual say', () => {
  expect(MANUAL_EXAMPLES.length).toBeGreaterThan(2)
  for (const code of MANUAL_EXAMPLES)
    expect(runProgram(code).split('\n')).toEqual(
      [...code.matchAll(/console\.log.* \/\/ (.*)/g)].map(([, line]) => line),
    )
})

it.each(MANUAL_EXAMPLES)('compiles example %# of the manual in strict TypeScript', (code) => {
  expect(typeErrors(code, { types: ['node'], skipLibCheck: true })).toEqual([])
})

it("gives only a frame's value a body, and keeps casts and assignments valid", () => {
  const code = `
    import { decodeFrame, decodeRecords, valueOf, type Value } from 'wirescope'
    interface Named { body: { groupId: string } }
    const bytes = new Uint8Array()
    let layout = decodeFrame(bytes)
    export const values: Value[] = [valueOf(layout), valueOf(layout).body, ...[layout].map(valueOf)]
    export const named = valueOf(layout) as unknown as Named, cast = valueOf(layout) as { body: { topics: string[] } }
    layout = decodeRecords(bytes)
    // @ts-expect-error
    valueOf(decodeRecords(bytes)).body`
  expect(typeErrors(code)).toEqual([])
})

it.each(['wirescope/codec', 'wirescope/conversation', 'wirescope/format'])(
  'exports from %s exactly what the manual lists',
  (entry) => {
    const section = MANUAL.split('\n## ').find((text) => text.startsWith(`Reference: \`${entry}\``))!
    const listed = [...section.matchAll(/^\| `(\w+)/gm)].map(([, name]) => name)
    expect(runProgram(`console.log(Object.keys(await import('${entry}')).join())`).split(',')).toEqual(listed.sort())
  },
)

it('opens a compressed batch before it masks it, also when nothing has loaded a codec', () => {
  const output = runProgram(`
    import { decodeFrame } from 'wirescope/codec'
    import { findSecrets } from 'wirescope/format'
    const bytes = Buffer.from('${readFileSync('codec/testdata/secrets/gzip-partition-0.hex', 'utf8').trim()}', 'hex')
    console.log(findSecrets(decodeFrame(bytes)).length)`)
  expect(output).toBe('0')
})

it('bundles crc32c alone to under 3 kB', async () => {
  const entry = writeProgram("export { crc32c } from 'wirescope/codec'", 'mjs')
  const built = await build({
    configFile: false,
    logLevel: 'error',
    build: { write: false, lib: { entry, formats: ['es'] } },
  })
  const [{ code, imports }] = (built as Rolldown.RolldownOutput[])[0]!.output
  expect(imports).toEqual([])
  expect(code).toContain('Int32Array')
  expect(code.length).toBeLessThan(3000)
})

it('exports from the root entry what the subpaths do, and nothing else', () => {
  const output = runProgram(`
    const root = await import('wirescope')
    const parts = await Promise.all(['codec', 'conversation', 'format'].map((name) => import('wirescope/' + name)))
    const entries = parts.flatMap(Object.entries)
    console.log(entries.length - Object.keys(root).length, entries.every(([name, value]) => root[name] === value))`)
  expect(output).toBe('0 true')
})
