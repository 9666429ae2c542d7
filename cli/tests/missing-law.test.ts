/** What an output says of a frame that is truncated or has a gap is true of the whole frame, or is called missing. */
import { describe, expect, it } from 'vitest'
import {
  allPaths,
  captionFor,
  commentFields,
  decodeAs,
  findFrames,
  formatProblem,
  guessRelease,
  hexEncode,
  type Layout,
  openAllCompressed,
  rowToKafkaJson,
  UnreadableError,
  valueOf,
} from '../../codec/index.ts'
import { compareFrames } from '../../codec/compare/compare.ts'
import { frameParts } from '../../codec/output/picture/frame-parts.ts'
import { sweep } from '../../codec/testdata/levels.ts'
import { generateShortenedFrames, type ShortenedFrame } from '../../codec/testdata/shortened-frames.ts'
import { runWith } from '../testing/fake-io.ts'

const SEED = Number(process.env.TEST_SEED ?? 1 + Math.floor(Math.random() * 1e6))

/** An offset and a length begin every format of records. Without the magic, they have the names of the present one. */
function renamesFields({ start, whole, spec }: ShortenedFrame): boolean {
  const [shortened, complete] = [decodeAs(start, spec), decodeAs(whole, spec)]
  const last = shortened.lineage(shortened.rowCount - 1).find((row) => shortened.shape(row).type === 'truncated')
  return last !== undefined && complete.shape(last).role === 'message'
}

const framesOf = (count: number) =>
  generateShortenedFrames(SEED, sweep(count, { quick: count / 64 })).filter((one) => !renamesFields(one))

/** The output of `decode` for what is left of a frame, and for all of it. */
async function decodeBoth({ whole, spec, text }: ShortenedFrame, format: string) {
  const { apiKey, version, side } = spec
  const reading = [`--api=${apiKey}`, `--version=${version}`, `--side=${side}`, `--layout=${spec.format}`]
  const args = ['decode', ...reading, '--show-secrets', '-f', format]
  const [shortened, complete] = [await runWith(args, text), await runWith(args, hexEncode(whole, ' '))]
  return { shortened: shortened.out, complete: complete.out, status: shortened.status }
}

/** The library's layouts of both. */
async function layOutBoth({ whole, spec, text }: ShortenedFrame): Promise<[shortened: Layout, complete: Layout]> {
  const { frames } = await findFrames(text, { spec })
  const [first] = await Array.fromAsync(frames)
  return [decodeAs(first!.bytes, first!.spec), decodeAs(whole, spec)]
}

const SAYS_MISSING = /undecoded|truncated|\d+ of \d+ bytes?/

/** Each statement is one of the whole frame, at most without its value or a remark such as that a CRC matches. */
function listUntrue(statements: readonly string[], ofWhole: readonly string[]): string[] {
  const isTrue = (statement: string) =>
    ofWhole.some((one) => one === statement || [' = ', ' (', ', '].some((next) => one.startsWith(statement + next)))
  return statements.filter((statement) => !SAYS_MISSING.test(statement) && !isTrue(statement))
}

interface JsonNode {
  space: number
  path: string
  value: unknown
  complete?: false
}

const parseFirst = (lines: string) =>
  JSON.parse(lines.split('\n')[0]!) as { header: unknown; body: unknown; nodes: JsonNode[] }

describe('a frame that lacks bytes', () => {
  it('is found as the whole frame is, or is called a guess', async () => {
    for (const { text, spec, name } of framesOf(600)) {
      const { apiKey, version, side } = spec
      for (const chosen of [{}, { apiKey, version, side }]) {
        const [first] = await Array.fromAsync((await findFrames(text, { spec: chosen })).frames)
        // With the rows after a gap, the size proves itself.
        const isProven = 'apiKey' in chosen && first!.spec.gap !== undefined
        if (first!.sure || isProven) expect(first!.spec, name).toMatchObject(spec)
      }
    }
  })

  it('has no value in JSON that the whole frame lacks', async () => {
    for (const frame of framesOf(1200)) {
      const { shortened, complete, status } = await decodeBoth(frame, 'jsonl')
      const [json, whole] = [parseFirst(shortened), parseFirst(complete)]
      expect(status, frame.name).toBe(1)
      expect(json.body, frame.name).toBeNull()
      expect([null, whole.header], frame.name).toContainEqual(json.header)
      const keyOf = ({ space, path }: JsonNode) => `${space} ${path}`
      const values = new Map(whole.nodes.map((node) => [keyOf(node), node.value]))
      const untrue = json.nodes.filter((node) => {
        const saysMissing = node.path.endsWith('undecoded') || (node.complete === false && node.value === null)
        return !saysMissing && values.get(keyOf(node)) !== node.value
      })
      expect(untrue, frame.name).toEqual([])
    }
  })

  it.each([
    ['tree', (line: string) => /^[|\s]*\+-- (.*) \[0x[\da-f]+, \d+B\]$/.exec(line)?.[1]],
    ['hex', (line: string) => /^[\da-f]{4} {2}.{47} {2}(.*)$/.exec(line)?.[1]],
    ['markdown', (line: string) => /^\| `[\da-f]{4}` \| `.*?` \| (.*) \|$/.exec(line)?.[1]],
  ])('has no line in the format %s that the whole frame lacks', async (format, readStatement) => {
    for (const frame of framesOf(600)) {
      const { shortened, complete } = await decodeBoth(frame, format)
      const [statements, ofWhole] = [shortened.split(/\n\n(?=.* bytes$)/m)[0]!, complete].map((out) =>
        out.split('\n').flatMap((line) => readStatement(line) ?? []),
      )
      expect(statements!.length, frame.name).toBeGreaterThan(0)
      expect(listUntrue(statements!, ofWhole!), frame.name).toEqual([])
    }
  })

  it('has both sizes in its caption, and no batch that a limit has truncated', async () => {
    for (const frame of framesOf(1200)) {
      const [shortened] = await layOutBoth(frame)
      const sizes = `, truncated, ${frame.start.length} of ${frame.whole.length} bytes`
      expect(captionFor(frame.spec, shortened), frame.name).toContain(sizes)
      expect(shortened.problems.map(formatProblem).join(' '), frame.name).not.toContain('size limit')
    }
  })

  it('has no comment in source code, and no part of a picture, that the whole frame lacks', async () => {
    for (const frame of framesOf(1200)) {
      const [shortened, complete] = await layOutBoth(frame)
      const comments = (layout: Layout) => commentFields(layout, { showSecrets: true }).map(({ comment }) => comment)
      expect(listUntrue(comments(shortened), comments(complete)), frame.name).toEqual([])
      const parts = (layout: Layout, range?: { start: number; end: number }) =>
        frameParts(layout, range, true).map(({ name, value }) => `${name} = ${value}`)
      const ofWhole = frameParts(shortened).flatMap((range) => parts(complete, range))
      expect(listUntrue(parts(shortened), [...ofWhole, ...parts(complete)]), frame.name).toEqual([])
    }
  })

  it('gives a program only values of the whole frame', async () => {
    for (const frame of framesOf(1200)) {
      const [shortened, complete] = await layOutBoth(frame)
      expect(() => valueOf(shortened), frame.name).toThrow(UnreadableError)
      expect(guessRelease(shortened), frame.name).toBeUndefined()
      const wholeLayouts = await openAllCompressed(complete)
      for (const [space, layout] of (await openAllCompressed(shortened)).entries()) {
        const whole = wholeLayouts[space]!
        for (const [row, path] of [...allPaths(layout)].entries()) {
          if (path.endsWith('undecoded') || path === '') continue
          const own = whole.row(path)
          const name = `${path} in ${frame.name}`
          expect([undefined, whole.node(own).value], name).toContainEqual(layout.node(row).value)
          expect([undefined, rowToKafkaJson(whole, own)], name).toContainEqual(rowToKafkaJson(layout, row))
        }
      }
    }
  })

  it('differs from the whole frame only in what is missing', async () => {
    for (const frame of framesOf(1200)) {
      const [shortened, complete] = await layOutBoth(frame)
      for (const [a, b] of [
        [shortened, complete],
        [complete, shortened],
      ] as const) {
        const { differences, mistakes } = await compareFrames(a, b, { showSecrets: true })
        expect(differences.length, frame.name).toBeGreaterThan(0)
        expect(
          differences.filter(({ kind }) => kind !== 'missing'),
          frame.name,
        ).toEqual([])
        expect(
          differences.filter((one) => one[a === shortened ? 'a' : 'b'] !== null),
          frame.name,
        ).toEqual([])
        expect(
          mistakes?.map(({ repaired }) => repaired),
          frame.name,
        ).toEqual([false])
      }
    }
  })
})
