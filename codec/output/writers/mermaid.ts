/** A sequence diagram as Mermaid text, for tickets and wikis. */
import { formatDuration } from '../../bytes/quantities.ts'
import {
  type ArrowRow,
  arrowTitle,
  type Diagram,
  labelText,
  type SequenceRow,
  shortenMiddle,
} from '../../analysis/sequence/diagram.ts'

/** Mermaid refuses a longer text. */
const MAX_LENGTH = 50_000
/** A client id can have 32 kB. */
const MAX_NAME_LETTERS = 80
/** Labels are shortened in these steps until the text fits. With the last, the most rows that are exported always do. */
const LABEL_LIMITS = [400, 160, 100, 70, 40, 20, 8]

/**
 * Mermaid reads `;`, `#`, `%%`, `<br>`, `$$` and more as syntax, so only plain characters stay, and the others become entity codes.
 * A colon stays before a space or a port, unless it would complete the keyword `wrap:`.
 */
const escape = (text: string): string =>
  text
    .trim()
    .replace(
      /[^\p{L}\p{N} _.,:()[\]=+×…/-]|:(?!\s|\d+\b)|(?<=^(?:no)?wrap):/giu,
      (letter) => `#${letter.codePointAt(0)!};`,
    )

export function formatMermaid(diagram: Diagram): string {
  let text = ''
  for (const limit of LABEL_LIMITS) if ((text = formatWithin(diagram, limit)).length <= MAX_LENGTH) break
  return text
}

function formatWithin({ lanes, rows }: Diagram, maxLetters: number): string {
  const label = (text: string, limit = maxLetters): string => escape(shortenMiddle(text, limit))
  const note = (text: string): string => `Note over p0,p${lanes.length - 1}: ${label(text)}`
  /** By lane: its open bars. */
  const held = lanes.map(() => 0)
  const bars = ({ bars }: SequenceRow): string[] =>
    bars.flatMap(({ lane, part }) => {
      if (part === 'middle' || (part === 'end' && held[lane] === 0)) return []
      held[lane]! += part === 'start' ? 1 : -1
      return `${part === 'start' ? 'activate' : 'deactivate'} p${lane}`
    })
  const lines = [
    ...lanes.map(({ name }, i) => `participant p${i} as ${label(name, Math.min(maxLetters, MAX_NAME_LETTERS)) || '?'}`),
    ...rows.flatMap((row) => [
      ...(row.pause === undefined ? [] : [note(`${formatDuration(row.pause)} later`)]),
      ...(row.kind !== 'fold' ? arrowsOf(row, label) : row.isOpen ? [] : [note(row.title)]),
      ...bars(row),
    ]),
  ]
  return `${['sequenceDiagram', ...lines].join('\n  ')}\n`
}

function arrowsOf(row: ArrowRow, label: (text: string) => string): string[] {
  const { kind, from, to, client } = row
  const [request, response] = [labelText(row.request), labelText(row.response)]
  const joinEscaped = (...parts: readonly (string | undefined)[]): string => label(parts.filter(Boolean).join(' '))
  const title =
    client === undefined ? arrowTitle(row) : `(${shortenMiddle(client, MAX_NAME_LETTERS)}) ${arrowTitle(row)}`
  if (kind === 'close') return [`p${from}-xp${to}: ${joinEscaped(title, request && `(${request})`)}`]
  if (kind === 'response') return [`p${from}-->>p${to}: ${joinEscaped(title, response, request)}`]
  // Without a response, its label says why.
  const hasResponse = kind === 'exchange' && (row.response?.frame ?? -1) >= 0
  return [
    `p${from}->>p${to}: ${joinEscaped(title, request, !hasResponse && response !== '' ? `(${response})` : '')}`,
    ...(hasResponse ? [`p${to}-->>p${from}: ${joinEscaped(response || 'no error')}`] : []),
  ]
}
