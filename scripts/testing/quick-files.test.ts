import { expect, it } from 'vitest'
import { isQuickFile } from './quick-files.ts'

const tagged = (tag: string) => `// @module-tag ${tag}\n`

it.each(['codec/a.test.ts', 'app/a.test.ts', 'cli/a.test.ts'])(
  '%s is quick unless the whole file is marked',
  (path) => {
    expect(isQuickFile(path, "it('a', { tags: 'slow' })")).toBe(true)
    expect(isQuickFile(path, tagged('slow'))).toBe(false)
  },
)

it.each(['app/a.test.tsx', 'e2e/package/a.test.ts', 'scripts/a.test.ts'])('%s is slow unless it is marked', (path) => {
  expect(isQuickFile(path, '')).toBe(false)
  expect(isQuickFile(path, tagged('main'))).toBe(true)
})

it.each(['codec/a.test.ts', 'app/a.test.tsx'])('%s is opened for its law, although it is marked slow', (path) => {
  expect(isQuickFile(path, `${tagged('slow')}it('a', { tags: 'law' })`)).toBe(true)
})
