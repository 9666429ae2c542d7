/** The stories with their recordings, for the build, the tests and `npm run story`. Vite runs it, because the codec is TypeScript. */
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { Recording } from '../../app/pages/story/resolve/recording.ts'
import { resolveVariant } from '../../app/pages/story/resolve/resolve.ts'
import type { ResolvedVariant } from '../../app/pages/story/resolved.ts'
import type { Story, Variant } from '../../app/pages/story/story.ts'
import { getUnit } from '../../app/text/course.ts'
import type { StoryInfo } from '../../app/text/stories.ts'

const FILES = import.meta.glob<Story>(
  ['../../app/pages/story/stories/*.ts', '!../../app/pages/story/stories/*.test.ts'],
  {
    import: 'default',
    eager: true,
  },
)

/** In the order of the course. */
export const STORIES: readonly Story[] = Object.values(FILES).sort(
  (a, b) => getUnit(a.id).number - getUnit(b.id).number,
)

export const readRecording = (name: string): Promise<Recording> =>
  Recording.read(new Uint8Array(gunzipSync(readFileSync(`public/captures/stories/${name}.pcap.gz`))))

const resolved = new Map<Variant, Promise<ResolvedVariant>>()

/** `group/eager`, or `group` for its first variant. */
export function resolveStory(name: string): Promise<ResolvedVariant> {
  const [id, variantId] = name.split('/')
  const variant = STORIES.find((story) => story.id === id)?.variants.find((one) => (variantId ?? one.id) === one.id)
  if (!variant) throw new RangeError(`There is no story ${name}.`)
  return resolved.getOrInsertComputed(variant, async () =>
    resolveVariant(variant, await readRecording(variant.recording)),
  )
}

/** What search, the course and links to steps need. */
export const indexStories = (): Promise<StoryInfo[]> =>
  Promise.all(
    STORIES.map(async ({ id, title, keywords, variants }) => ({
      id,
      title,
      question: getUnit(id).name,
      keywords,
      variants: await Promise.all(
        variants.map(async (variant, i) => ({
          id: variant.id,
          label: variant.label,
          title: variants.length > 1 ? `${getUnit(id).name} ${variant.label}` : getUnit(id).name,
          href: i === 0 ? `learn/${id}/` : `learn/${id}/${variant.id}/`,
          steps: (await resolveStory(`${id}/${variant.id}`)).steps.map((step, n) => ({
            id: step.id,
            title: step.title,
            explains: variant.steps[n]!.explains ?? [],
          })),
        })),
      ),
    })),
  )
