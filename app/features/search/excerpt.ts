/** Cuts a few words around the matches of a query from a text. */
import { listStems, NAME } from './text-index.ts'

/** About two lines in the list of matches. */
const MAX_LENGTH = 110
/** How far before its first match an excerpt goes back for the start of the sentence. */
const MAX_LEAD = 45

interface Hit {
  readonly start: number
  readonly end: number
  readonly stems: readonly string[]
}

/**
 * The place where the weights of different stems add up highest, or the beginning if the text has none of them. Every
 * second piece is a matching word.
 */
export function findExcerpt(text: string, weights: ReadonlyMap<string, number>): string[] {
  const hits = Array.from(text.matchAll(NAME), ({ 0: name, index: start }): Hit => {
    return { start, end: start + name.length, stems: listStems(name).filter((stem) => weights.has(stem)) }
  }).filter(({ stems }) => stems.length > 0)
  const weigh = (inside: readonly Hit[]): number =>
    [...new Set(inside.flatMap(({ stems }) => stems))].reduce((sum, stem) => sum + weights.get(stem)!, 0)
  const [best] = [0, ...hits.map(({ start }) => findStart(text, start))]
    .map((start) => {
      const end = findEnd(text, start)
      const inside = hits.filter((hit) => hit.start >= start && hit.end <= end)
      return { start, end, inside, weight: weigh(inside) }
    })
    .sort((a, b) => b.weight - a.weight)
  const { start, end, inside } = best!
  const cuts = [start, ...inside.flatMap((hit) => [hit.start, hit.end]), end]
  const pieces = cuts.slice(1).map((to, i) => text.slice(cuts[i], to).replaceAll('\n', ' '))
  if (!startsSentence(text, start)) pieces[0] = `…\u00a0${pieces[0]!}`
  if (end < text.length && !startsSentence(text, end + 1)) pieces.push(`${pieces.pop()!}\u00a0…`)
  return pieces
}

const startsSentence = (text: string, at: number): boolean =>
  at === 0 || /(?:\n|[.?!·] )$/.test(text.slice(Math.max(0, at - 2), at))

/** The start of the sentence if that is near, and else of a word before `at`. */
function findStart(text: string, at: number): number {
  for (let start = at; start >= at - MAX_LEAD; start--) if (startsSentence(text, start)) return start
  return Math.min(at, text.indexOf(' ', at - MAX_LEAD / 2) + 1 || at)
}

function findEnd(text: string, start: number): number {
  if (start + MAX_LENGTH >= text.length) return text.length
  const space = text.slice(start, start + MAX_LENGTH + 1).search(/(?: ·)?\s\S*$/)
  return start + (space > 0 ? space : MAX_LENGTH)
}
