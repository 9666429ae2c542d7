/** Where a literal in source code begins and ends: in a comment, over several lines, beside other variables. */
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { findFrames, type FoundFrame, hexDecode, hexEncode } from '../../index.ts'
import { anyOf, RECORDED } from '../../testdata/paste/recorded.ts'
import { sweep } from '../../testdata/levels.ts'

const framesIn = async (text: string): Promise<FoundFrame[]> => Array.fromAsync((await findFrames(text)).frames)
const hexIn = async (text: string): Promise<string[]> => (await framesIn(text)).map(({ bytes }) => hexEncode(bytes))
const fixture = (name: string): string =>
  readFileSync(new URL(`../../testdata/paste/shortened-and-commented/${name}.txt`, import.meta.url), 'utf8')

const FRAME = anyOf(RECORDED.filter(({ bytes }) => bytes.length > 24)).map(({ bytes }) => bytes)
const HELLO = '0000000f0012000000000001000568656c6c6f'

it.each([
  ['produce-snip', [80]],
  ['segment-dots', [32]],
  ['ok-cut-at-end', [96]],
  ['line-comment', [81]],
  ['block-comment', [101]],
  ['ok-notes-above', [19]],
  ['ok-list-in-comment', [41]],
  ['base64-backticks', [81]],
  ['base64-plus', [101]],
  ['three-variables', [4, 9, 19]],
  ['ok-one-field-each', [41]],
])('%s has frames of %j bytes', async (name, lengths) => {
  expect((await framesIn(fixture(name))).map(({ bytes }) => bytes.length)).toEqual(lengths)
})

describe('a list in a comment', () => {
  const inRows = (list: string, joint: string): string => list.replace(/(?:[^,]+,){12}/g, `$&${joint}`)

  it.each<[string, (list: string) => string]>([
    ['Go', (list) => `raw, err := os.ReadFile(path)\n// raw := []byte{${list}}\nsend(raw)\n`],
    [
      'Go, in rows',
      (list) => `func f() {\n\t// raw := []byte{\n\t// ${inRows(list, '\n\t//')},\n\t// }\n\tsend(raw)\n}`,
    ],
    ['Python', (list) => `data = read()\n# data = bytes([${list}])\nsend(data)\n`],
    ['Java', (list) => `run();\n/*\n * int[] saved = {${inRows(list, '\n *')}};\n */\nstop();\n`],
  ])('is read in %s if its size confirms it', async (_, write) => {
    await fc.assert(
      fc.property(FRAME, async (bytes) => {
        expect(await hexIn(write(bytes.join(', ')))).toEqual([hexEncode(bytes)])
      }),
      { numRuns: sweep(80) },
    )
  })

  it.each(['0, 0, 0, 1, 1, 2, 2, 3, 4, 5, 6, 7', '0, 0, 0, 1, 5, 0, 0, 0, 2, 7, 8'])(
    'stays unread: %s',
    async (list) => {
      expect(await hexIn(`run()\n// ids := []byte{${list}}\nstop()\n`)).toEqual([])
    },
  )
})

describe('wrapped base64', () => {
  const CODE = 'import java.util.Base64;\n\nclass Ferry {\n  // The frame that the broker refused.\n'

  it.each<[string, (lines: string[]) => string]>([
    ['a template string', (lines) => `const saved = \`${lines.join('\n')}\`\nsend(saved)`],
    ['strings with +', (lines) => `${CODE}  String saved = "${lines.join('" +\n    "')}";\n}\n`],
    ['strings after +', (lines) => `saved = decode("${lines.join('"\n    + "')}");`],
    ['adjacent strings', (lines) => `saved = b64decode(\n  '${lines.join("'\n  '")}'\n)`],
    ['a text block', (lines) => `saved = """\n  ${lines.join('\n  ')}\n"""\n`],
    ['escaped line breaks', (lines) => `saved = "${lines.join('\\n')}"`],
    ['code below a frame in hex', (lines) => `first = "${HELLO}"\nsaved = "${lines.join('" +\n  "')}"`],
  ])('is joined in %s', async (_, write) => {
    await fc.assert(
      fc.property(FRAME, fc.integer({ min: 9, max: 30 }), async (bytes, width) => {
        const lines = Buffer.from(bytes)
          .toString('base64')
          .match(new RegExp(`.{1,${width}}`, 'g'))!
        const text = write(lines)
        expect(await hexIn(text)).toEqual([...(text.includes(HELLO) ? [HELLO] : []), hexEncode(bytes)])
      }),
      { numRuns: sweep(160) },
    )
  })
})

it('a label directly before Python’s bytes adds no frame', async () => {
  expect(await hexIn(`datab'${HELLO.replace(/../g, '\\x$&')}'`)).toEqual([HELLO])
})

it.each([`${'00'.repeat(8)}0a`, `${'00'.repeat(40)}0d0a`, '00'.repeat(500)])(
  '%s after a frame is padding',
  async (rest) => {
    const { frames } = await findFrames(hexDecode(HELLO + rest)!)
    expect((await Array.fromAsync(frames)).map(({ bytes, newline }) => [bytes.length, newline])).toEqual([
      [19, rest.length / 2],
    ])
  },
)
