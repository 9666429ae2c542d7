/** What Find has found, and the buttons that step through it. */
import { formatNumber, hexDigits, MAX_BYTE_MATCHES } from '../../../codec/index.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { IconButton } from '../../ui/button.tsx'
import type { BarGrid } from './grid-bar.tsx'
import { type Query, type Search, useSearch } from './use-search.ts'

interface FindResultProps extends BarGrid {
  readonly query: Query
  readonly onStep: (by: number) => void
}

export function FindResult({ query, onStep, ...grid }: FindResultProps) {
  const search = useSearch(query, grid)
  const isLimited = useShownBytes().isListed !== undefined
  const isEmpty = search.matches?.length === 0
  const sentences =
    isEmpty && query.text.trim() === ''
      ? []
      : [isEmpty ? describeMiss(query, grid, isLimited) : describeMatches(search), search.skipped]
  return (
    <>
      <span role="status">{query.text && sentences.filter(Boolean).join('. ')}</span>
      <IconButton icon="up" label="Previous match (Shift+Enter)" disabled={isEmpty} onClick={() => onStep(-1)} />
      <IconButton icon="down" label="Next match (Enter)" disabled={isEmpty} onClick={() => onStep(1)} />
    </>
  )
}

function describeMiss({ text, form }: Query, { sideName }: BarGrid, isLimited: boolean): string {
  const miss = sideName === undefined ? 'Not found' : `Not found in ${sideName}`
  if (isLimited) return `${miss} under Differences. Try All fields`
  const mayBeOffset = form === 'any' && /^\d{1,7}$/.test(text)
  return mayBeOffset ? `${miss}. For a position, use Go to offset` : miss
}

function describeMatches({ matches, index }: Search): string {
  if (!matches) return 'Searching…'
  const count = `${formatNumber(matches.length)}${matches.length === MAX_BYTE_MATCHES ? ' or more' : ''}`
  const match = matches[index]
  if (!match) return `${count} found`
  const where = `${hexDigits(match.start)}${match.space?.isCompressed ? ', decompressed' : ''}`
  return `${formatNumber(index + 1)} of ${count}: ${match.as} at ${where}`
}
