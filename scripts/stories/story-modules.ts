/** Resolves the stories when the site is built, and offers them as the modules that app/text/story-modules.d.ts declares. */
import { type Plugin, runnerImport } from 'vite'
import type * as Stories from './load-stories.ts'

const PREFIX = 'virtual:story'

/** Shared by the site's build and the build that prerenders its HTML. */
let loading: Promise<typeof Stories> | undefined

/** The URL of the first step that explains each API. Errors and findings are not in upper camel case. */
function linkApis(stories: Awaited<ReturnType<typeof Stories.indexStories>>): Record<string, string> {
  const links: Record<string, string> = {}
  for (const { href, steps } of stories.flatMap(({ variants }) => variants))
    for (const { id, explains } of steps)
      for (const name of explains) if (/^[A-Z][a-z]/.test(name)) links[name] ??= `${href}#${id}`
  return links
}

async function writeModule(name: string): Promise<string> {
  loading ??= runnerImport<typeof Stories>('./scripts/stories/load-stories.ts', { logLevel: 'error' }).then(
    ({ module }) => module,
  )
  const { indexStories, resolveStory, STORIES } = await loading
  if (name === '-index') return `export default ${JSON.stringify(await indexStories())}`
  if (name === '-links') return `export default ${JSON.stringify(linkApis(await indexStories()))}`
  if (name !== '-loaders')
    return `export default JSON.parse(${JSON.stringify(JSON.stringify(await resolveStory(name.slice(1))))})`
  const names = STORIES.flatMap(({ id, variants }) => variants.map((variant) => `${id}/${variant.id}`))
  return `export default {${names.map((one) => `'${one}': () => import('${PREFIX}/${one}')`).join()}}`
}

export const storyModules = (): Plugin => ({
  name: 'wirescope:stories',
  resolveId: { filter: { id: /^virtual:story/ }, handler: (id) => `\0${id}` },
  load: { filter: { id: /^\0virtual:story/ }, handler: (id) => writeModule(id.slice(PREFIX.length + 1)) },
  hotUpdate({ file }) {
    if (!file.includes('/stories/')) return
    loading = undefined
    this.environment.moduleGraph.invalidateAll()
    this.environment.hot.send({ type: 'full-reload' })
  },
})
