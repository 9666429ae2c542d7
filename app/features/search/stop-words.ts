/** The words of a question that say little or nothing about its subject. */

/** The index of the text leaves these out. */
export const UNINDEXED_WORDS: ReadonlySet<string> = new Set(
  `a about am an and any are as at be been but by can could did do does for from had has have how i if in into is it its
  kafka me mean my of on or our should so than that the their then there these this to versus vs was we were what when
  where which why will with would you your`.split(/\s+/),
)

/** People ask with these. The site's text has them in other senses, or so rarely that they would decide the ranking. */
const ASKING_WORDS: ReadonlySet<string> = new Set(
  `actually anybody anyone anything aren couldn definition didn doesn don exactly explain explanation hello here hey hi
  isn just know meaning means meant please pls purpose really somebody someone something tell thank thanks understand us used
  want wasn whats who won wonder wondering`.split(/\s+/),
)

/** These say a little, but any question can have them. */
export const VAGUE_WORDS: ReadonlySet<string> = new Set(
  `able after again all already also although ask because before between come difference different each ever every find
  first get give go good got happen happens keep let like long look looks make many more much need needed needs no not
  often one only other out own possible put say says see some still such take them they thing though too try turn up use
  very way while work works`.split(/\s+/),
)

/** The end of `what's` or `don't`. */
export const CONTRACTION = /(?<=\p{L})['’](?:s|t|m|d|re|ve|ll)\b/giu

export function isStopWord(word: string): boolean {
  const lower = word.toLowerCase()
  return UNINDEXED_WORDS.has(lower) || ASKING_WORDS.has(lower)
}
