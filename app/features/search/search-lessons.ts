/** The lessons that the search finds by name, or by a keyword in a question in the user's own words. */
import { getUnit, unitsOfKind } from '../../text/course.ts'
import { STORIES, STORY_STEPS } from '../../text/stories.ts'
import type { SearchMatch } from './search-match.ts'

interface Lesson extends Pick<SearchMatch, 'name' | 'about' | 'href'> {
  /** Users' words, which the text often lacks. */
  readonly keywords?: readonly string[]
  readonly isStep?: boolean
}

/** The units of the course, and the steps of its stories. */
export const LESSONS: readonly Lesson[] = [
  ...unitsOfKind('lesson').map((unit) => ({ ...unit, keywords: ['tutorial'] })),
  ...unitsOfKind('chapter', 'exercises', 'project'),
  ...unitsOfKind('stages').map((unit) => ({
    ...unit,
    keywords: ['write a broker', 'own broker', 'build your own Kafka'],
  })),
  ...STORIES.flatMap(({ id, title, question, keywords, variants }) =>
    variants.map(({ title: name, href }) => {
      return { name, about: getUnit(id).about, href, keywords: [title, question, ...keywords] }
    }),
  ),
  ...STORY_STEPS.map(({ title, place, href }) => ({ name: title, about: place, href, isStep: true })),
]

/** In lower case, and without a last s, so that a plural matches its singular. */
const listStems = (text: string): string[] =>
  (text.toLowerCase().match(/[a-z\d]+/g) ?? []).map((word) => word.replace(/s$/, ''))

/**
 * The lessons with a keyword whose words are all in the question, in any order; the longest keyword first. A story is
 * listed once, and a keyword of one word counts only if there is none of several.
 */
export function findByKeywords(question: string): (SearchMatch & { readonly keyword: string })[] {
  const stems = new Set(listStems(question))
  const found = LESSONS.flatMap(({ name, about, href, keywords = [] }) =>
    keywords
      .filter((keyword) => listStems(keyword).every((stem) => stems.has(stem)))
      .map((keyword) => ({ kind: 'lesson', name, about, href, letters: [], keyword }) as const),
  ).sort((a, b) => b.keyword.length - a.keyword.length)
  const phrases = found.filter(({ keyword }) => keyword.includes(' '))
  const byUnit = Map.groupBy(phrases.length > 0 ? phrases : found, ({ about }) => about)
  return Array.from(byUnit.values(), ([first]) => first!)
}
