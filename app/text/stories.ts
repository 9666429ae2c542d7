/** The index of the stories, and the steps that explain an API, an error or a finding. Keep it out of the first script. */
import index from 'virtual:story-index'

export interface StoryInfo {
  readonly id: string
  /** A statement, which is only a search term. */
  readonly title: string
  /** Its name in the course. */
  readonly question: string
  readonly keywords: readonly string[]
  readonly variants: readonly VariantInfo[]
}

export interface VariantInfo {
  readonly id: string
  readonly label: string
  /** The story's question, with the variant's label if the story has several variants. */
  readonly title: string
  readonly href: string
  readonly steps: readonly {
    readonly id: string
    readonly title: string
    readonly explains: readonly string[]
  }[]
}

export const STORIES = index as readonly StoryInfo[]

export const STORY_STEPS = STORIES.flatMap(({ variants }) =>
  variants.flatMap(({ title: story, href, steps }) =>
    steps.map((step, i) => ({
      ...step,
      story,
      number: i + 1,
      href: `${href}#${step.id}`,
      place: variants.length > 1 ? `${story}, step ${i + 1}` : `${story} Step ${i + 1}`,
    })),
  ),
)

/** The first step of each variant that explains `name`: an API's or error's name, or a finding's code. */
export const stepsExplaining = (name: string) =>
  STORY_STEPS.filter(({ explains }) => explains.includes(name)).filter(
    ({ story }, i, all) => all[i - 1]?.story !== story,
  )
