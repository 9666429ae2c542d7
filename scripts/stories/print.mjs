/** `npm run story`: prints resolved stories, or the arrows of a recording. app/pages/story/story.ts has examples. */
// @ts-check
import { runnerImport } from 'vite'

const [first, ...rest] = process.argv.slice(2)
try {
  if (first === undefined) throw new RangeError('Name a story such as group/eager, or --arrows and a recording.')
  const { module } = /** @type {{ module: typeof import('./story-text.ts') }} */ (
    await runnerImport('./scripts/stories/story-text.ts', { logLevel: 'error' })
  )
  if (first === '--arrows') console.log(await module.formatRecording(rest[0] ?? '', rest.slice(1).map(Number)))
  else for (const name of [first, ...rest]) console.log(await module.formatStory(name))
} catch (error) {
  console.error(error instanceof RangeError ? error.message : error)
  process.exitCode = 1
}
