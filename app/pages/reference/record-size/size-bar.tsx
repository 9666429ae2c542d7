/** The parts of a Produce request as one bar, and below it a bracket for what each limit counts. */
import { type Fit, type FitQuestion, formatNumber, measureProduce, type SizeLimit } from '../../../../codec/index.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import { useIsHydrated } from '../../../ui/use-is-hydrated.ts'
import { formatBytes, formatExcess } from './describe-fit.ts'

const PARTS = [
  { part: 'request', label: 'Request', region: 'request' },
  { part: 'batchHeader', label: 'Batch header', region: 'batch' },
  { part: 'framing', label: 'Record framing', region: 'record' },
  { part: 'payload', label: 'Payload', region: 'record' },
] as const

export function SizeBar({ question, fit }: { readonly question: FitQuestion; readonly fit: Fit }) {
  const { records, request } = question
  const sizes = measureProduce(records, request)
  const isCompressed = records.compressedValue !== undefined
  const total = sizes.request + sizes.batch
  const columns = PARTS.map(({ part }) => `minmax(var(--least), ${(100 * sizes[part]) / total}fr)`).join(' ')
  const qualify = (limit: SizeLimit): string =>
    limit.isCompressed ? '' : `${isCompressed ? ' uncompressed' : ''}${records.count > 1 ? ' for each record' : ''}`
  // The site's policy forbids a style in the HTML.
  const style = useIsHydrated() ? { gridTemplateColumns: columns } : undefined
  return (
    <figure className="size-bar" style={style}>
      {PARTS.map(({ part, label, region }) => (
        <div key={part} className={`size-part is-${part}`} data-region={region}>
          <span>{part === 'payload' && isCompressed ? 'Payload, estimated' : label}</span>{' '}
          <Phrase as="b">{formatNumber(sizes[part])}</Phrase>
        </div>
      ))}
      {fit.checks.map((check) => {
        const { limit, counted, excess, isEstimate } = check
        return (
          <Phrase
            key={limit.name}
            as="p"
            className={`size-bracket covers-${limit.covers}${excess > 0 ? ' is-over' : ''}`}
          >
            <code>{limit.name}</code> counts {formatBytes(counted, isEstimate) + qualify(limit)}:{' '}
            {excess > 0 ? <strong>{formatExcess(check)}</strong> : formatExcess(check)}
          </Phrase>
        )
      })}
      <figcaption>
        Sizes are in bytes, and small parts are drawn wider than they are. The payload is keys, values and headers. A
        client can count more than is sent: see Limits below.
      </figcaption>
    </figure>
  )
}
