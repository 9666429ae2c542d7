/** Finds what a question in the user's own words is about, by the keywords of the stories. */
import { STORIES } from '../../text/stories.ts'

/** In lower case, and without a last s, so that a plural matches its singular. */
const listStems = (text: string): string[] =>
  (text.toLowerCase().match(/[a-z\d]+/g) ?? []).map((word) => word.replace(/s$/, ''))

/** The longest keyword whose words are all in the question, in any order. */
export function findKeyword(question: string): string | undefined {
  const stems = new Set(listStems(question))
  return STORIES.flatMap(({ keywords }) => keywords)
    .filter((keyword) => listStems(keyword).every((stem) => stems.has(stem)))
    .sort((a, b) => b.length - a.length)[0]
}
