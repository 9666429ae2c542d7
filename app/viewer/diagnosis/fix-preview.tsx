/** What a fix or a rewrite changes, byte by byte. */
import { useMemo } from 'react'
import {
  decodeAs,
  hexDigits,
  hexText,
  type Layout,
  type OfferedRepair,
  type PlacedSplice,
  placeSplices,
  type Range,
  secretsIn,
} from '../../../codec/index.ts'
import { useView } from '../../ui/view-store.ts'

/** Bytes shown on each side of a change. */
const CONTEXT_BYTES = 3
const MAX_CHANGES = 12
const MAX_CHANGE_BYTES = 16

interface FixPreviewProps {
  readonly layout: Layout
  readonly repair: OfferedRepair
}

/** The bytes that a fix would change, old and new, with their offsets and the bytes around them. */
export function FixPreview({ layout, repair: { fix, rewrite } }: FixPreviewProps) {
  const { bytes } = layout
  const secretsShown = useView((view) => view.secretsShown)
  const secrets = secretsShown ? [] : secretsIn(layout)
  const old = (start: number, end: number): string => hiddenHex(bytes.subarray(start, end), secrets, start)
  const changes = placeSplices(fix.changes)
  // The fields of a frame in another version are misread, so its changes are named after the result.
  const rewritten = useMemo(() => rewrite && decodeAs(rewrite.bytes, rewrite.spec), [rewrite])
  const nameChange = ({ change, after }: PlacedSplice): string => {
    if (!rewritten) return nameAt(layout, change.start)
    if (change.bytes.length === 0) return ''
    const name = nameAt(rewritten, after.start)
    return name === 'length' ? rewritten.name(rewritten.parent(rewritten.at(after.start))) : name
  }
  return (
    <div className="fix">
      <ol>
        {changes.slice(0, MAX_CHANGES).map((placed, i) => {
          const { start, end, bytes: now, secrets: hidden = [] } = placed.change
          const before = old(start, end)
          const after = hiddenHex(now, secretsShown ? [] : hidden)
          return (
            <li key={i}>
              <code className="fix-at">{offsetText(start)}</code>
              <code className="fix-bytes">
                {start > 0 && <span>{old(Math.max(0, start - CONTEXT_BYTES), start)}</span>}
                {end > start && <del aria-label={`old ${before}`}>{before}</del>}
                {now.length > 0 && <ins aria-label={`new ${after}`}>{after}</ins>}
                <span>{old(end, Math.min(bytes.length, end + CONTEXT_BYTES))}</span>
              </code>
              <span className="fix-name" translate="no">
                {nameChange(placed)}
              </span>
            </li>
          )
        })}
        {changes.length > MAX_CHANGES && <li>{`and ${changes.length - MAX_CHANGES} more changes`}</li>}
      </ol>
    </div>
  )
}

/** `07 ** 72`: bytes in hexadecimal, without those of secrets. `from` is the offset of the first one. */
const hiddenHex = (bytes: Uint8Array, secrets: readonly Range[], from = 0): string =>
  hexText(bytes, MAX_CHANGE_BYTES)
    .split(' ')
    .map((pair, i) => (secrets.some(({ start, end }) => from + i >= start && from + i < end) ? '**' : pair))
    .join(' ')

/** `0x0068`. */
export const offsetText = (offset: number): string => `0x${hexDigits(offset)}`

function nameAt(layout: Layout, offset: number): string {
  const row = layout.at(Math.min(offset, layout.bytes.length - 1))
  return row < 0 || layout.shape(row).role === 'undecoded' ? '' : layout.name(row)
}
