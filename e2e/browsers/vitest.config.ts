/** The main jobs of the site in dist/, in Firefox and WebKitGTK. */
import { defineConfig } from 'vitest/config'

export default defineConfig({
  test: {
    include: ['e2e/browsers/*.test.ts'],
    exclude: ['**/._*'],
    // One browser at a time.
    fileParallelism: false,
    testTimeout: 180_000,
    hookTimeout: 180_000,
    expect: { poll: { timeout: 60_000 } },
  },
})
