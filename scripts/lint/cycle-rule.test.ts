import { Linter } from 'eslint'
import { resolve } from 'node:path'
import tseslint from 'typescript-eslint'
import { expect, it } from 'vitest'
import { cycleRule } from './cycle-rule.mjs'

/** Lints code in the place of a file that the codec's entry imports indirectly. */
const lint = (code: string) =>
  new Linter()
    .verify(
      code,
      {
        files: ['**/*.ts'],
        languageOptions: { parser: tseslint.parser },
        plugins: { own: { rules: { cycle: cycleRule } } },
        rules: { 'own/cycle': 'error' },
      },
      resolve('codec/bytes/crc32c.ts'),
    )
    .map(({ message }) => message)

it.each([
  "import { a } from '../index.ts'",
  "import { type A } from '../index.ts'",
  "import '../index.ts'",
  "export * from '../index.ts'",
  "export { a } from '../index.ts'",
  "/* é… */ const later = () => import('../index.ts')",
])('reports the cycle of %s', (code) => {
  expect(lint(code)).toEqual([expect.stringMatching(/^Import cycle through codec.index\.ts > .*crc32c\.ts/)])
})

it.each(["import type { A } from '../index.ts'", "export type { A } from '../index.ts'", "import './numbers.ts'"])(
  'allows %s',
  (code) => {
    expect(lint(code)).toEqual([])
  },
)
