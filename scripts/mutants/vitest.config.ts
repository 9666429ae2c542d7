/** The tests that run on a mutant: those in the folder that the environment variable MUTATED names, the quickest first. */
import { configDefaults, defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

class QuickestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).reverse()
  }
}

export default defineConfig({
  test: {
    testTimeout: 30_000,
    // The main configuration defines and checks the tags.
    strictTags: false,
    expect: { poll: { timeout: 20_000 } },
    setupFiles: ['./scripts/testing/setup.ts'],
    include: [`${process.env.MUTATED ?? ''}/**/*.test.{ts,tsx}`],
    exclude: [...configDefaults.exclude, '**/._*'],
    sequence: { sequencer: QuickestFirst },
  },
})
