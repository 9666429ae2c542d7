/** A sequence diagram as Mermaid text, for tickets and wikis. */
import { arrowTitle, type Diagram, labelText, type SequenceRow, shortenMiddle } from '../analysis/sequence/diagram.ts'

/** A client id can have 32 kB, and Mermaid limits the whole text. */
const MAX_NAME_LETTERS = 80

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

export function formatMermaid({ lanes, rows }: Diagram): string {
  /** By lane: its open bars. */
  const held = lanes.map(() => 0)
  const bars = ({ bars }: SequenceRow): string[] =>
    bars.flatMap(({ lane, part }) => {
      if (part === 'middle' || (part === 'end' && held[lane] === 0)) return []
      held[lane]! += part === 'start' ? 1 : -1
      return `${part === 'start' ? 'activate' : 'deactivate'} p${lane}`
    })
  const lines = [
    ...lanes.map(({ name }, i) => `participant p${i} as ${escape(shortenMiddle(name, MAX_NAME_LETTERS)) || '?'}`),
    ...rows.flatMap((row) => [...arrowsOf(row, lanes.length), ...bars(row)]),
  ]
  return `${['sequenceDiagram', ...lines].join('\n  ')}\n`
}

function arrowsOf(row: SequenceRow, laneCount: number): string[] {
  if (row.kind === 'fold') return row.isOpen ? [] : [`Note over p0,p${laneCount - 1}: ${escape(row.title)}`]
  const { kind, from, to, client } = row
  const [request, response] = [labelText(row.request), labelText(row.response)]
  const joinEscaped = (...parts: readonly (string | undefined)[]): string => escape(parts.filter(Boolean).join(' '))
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
