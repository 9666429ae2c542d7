/**
 * What is typed into a page's calculators, kept in the URL's fragment so that Back, a reload and a copied link have it:
 *
 *   #1.VARINT=150&UUID.hex=00+01      #1.key=alice&partitions=12
 *
 * The version comes first, and then a parameter for each box. The calculator that was used last leads, and a link opens there.
 * A link to a heading replaces the fragment, so the history entry has the input too.
 */
import { useEffect, useState } from 'react'
import { currentEntry, currentUrl, replaceUrl } from '../../routing/browser-history.ts'
import { replaceEntry, useVisit, type Visit } from '../../routing/router.ts'
import { warn } from '../../ui/messages.ts'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'

const PREFIX = '#1.'
/** Browsers are slow to write a longer URL on each keystroke. */
const MAX_FRAGMENT_LENGTH = 64 << 10

/** The texts of one calculator's boxes, by the name of their parameter. */
export type CalculatorInput = Readonly<Partial<Record<string, string>>>

type Parameter = [name: string, text: string]

function readParameters(): Parameter[] {
  const { hash } = currentUrl()
  return hash.startsWith(PREFIX) ? [...new URLSearchParams(hash.slice(PREFIX.length))] : []
}

const formatFragment = (parameters: Parameter[]): string =>
  parameters.length === 0 ? '' : PREFIX + new URLSearchParams(parameters).toString()

const listParameters = (input: CalculatorInput): Parameter[] =>
  Object.entries(input).filter((entry): entry is Parameter => entry[1] !== undefined)

/** The fragment that opens one calculator with this input; empty if nothing was typed, or too much. */
export function linkToInput(input: CalculatorInput): string {
  const fragment = formatFragment(listParameters(input))
  return fragment.length > MAX_FRAGMENT_LENGTH ? '' : fragment
}

export const fitsInLink = (input: CalculatorInput): boolean =>
  listParameters(input).length === 0 || linkToInput(input) !== ''

/** Whether the URL opens at the calculator that has these parameters. */
export const leadsLink = (names: readonly string[]): boolean => names.includes(readParameters()[0]?.[0] ?? '')

const keepAll = (input: CalculatorInput): CalculatorInput => input

/** What each calculator showed last, by its first parameter. */
const lastShown = new Map<string, { readonly visit: number; readonly path: string; readonly input: CalculatorInput }>()

/** From the URL, or else from the history entry, or from the visit that a link to a place in the same page has ended. */
function findInput(names: readonly string[], visit: Visit): CalculatorInput {
  const linked = readParameters().filter(([name]) => names.includes(name))
  if (linked.length > 0) return Object.fromEntries(linked)
  if (visit.isReturn) return currentEntry()?.calculators?.[names[0]!] ?? {}
  const last = lastShown.get(names[0]!)
  const { pathname, hash } = currentUrl()
  const isSamePage = last?.visit === visit.id - 1 && last.path === pathname && hash !== ''
  return isSamePage ? last.input : {}
}

/**
 * The input of the calculator whose parameters are `names`, and a setter that replaces all of it. `toLinked` gives the
 * part of an input that the URL and the history may have.
 */
export function useLinkedInput(
  names: readonly string[],
  toLinked = keepAll,
): readonly [CalculatorInput, (input: CalculatorInput) => void] {
  // Back, Forward and a link to a heading begin a new visit, which looks for the input again.
  const visit = useVisit()
  const [input, setInput] = useState(() => findInput(names, visit))
  const id = names[0]!
  useEffect(() => {
    lastShown.set(id, { visit: visit.id, path: currentUrl().pathname, input })
    const stored = currentEntry()?.calculators
    const linked = toLinked(input)
    const kept = linkToInput(linked) === '' ? {} : linked
    const isInUrl = readParameters().some(([name]) => name in input)
    const isNeeded = stored?.[id] !== undefined || (!isInUrl && kept === linked)
    if (isNeeded) replaceEntry(visit, { calculators: { ...stored, [id]: kept } })
  }, [id, input, visit, toLinked])
  const change = (next: CalculatorInput): void => {
    setInput(next)
    const others = readParameters().filter(([name]) => !names.includes(name))
    const linked = toLinked(next)
    const fits = fitsInLink(linked)
    if (fitsInLink(toLinked(input)) && !fits)
      warn('This input is too long for a link, so the page’s URL leaves it out.')
    replaceUrl({ hash: formatFragment(fits ? [...listParameters(linked), ...others] : others) })
  }
  return [useIsHydrated() ? input : {}, change]
}
