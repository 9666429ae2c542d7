/** The cases that are about forms of text: each has the bytes that are in it. */
import { expect, it } from 'vitest'
import { caseFiles } from '../../testdata/case-files.ts'
import { hexEncode, isInputProblem, parseInput } from '../../index.ts'

const files = [...caseFiles(), ...caseFiles('text-forms')]
  // The frame of this line has no known end; logs/message-log.test.ts has a test of it.
  .filter(({ id }) => id !== 'java-log-line-cut-short')

it.each(files.map((file) => [file.id, file] as const))(
  'finds the bytes of the case %s',
  (_, { input, expect: { hex } }) => {
    const result = parseInput(input)
    const found = isInputProblem(result) ? [] : result.chunks.map(({ bytes }) => hexEncode(bytes))
    expect(found.join('')).toBe(hex ?? '')
  },
)
