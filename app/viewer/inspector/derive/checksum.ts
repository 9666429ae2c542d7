/** The checksum of a batch or message: which bytes it covers, and the checksum of these bytes. */
import { computeCrc, formatQuantity, hasRightCrc, hexDigits, type Layout, hexText } from '../../../../codec/index.ts'
import { type DerivationStep } from './step.ts'

interface Checked {
  readonly steps: readonly DerivationStep[]
  /** The computed checksum; undefined if some bytes are missing. */
  readonly computed: bigint | undefined
}

/** The step for a stored checksum. It shows hex digits, because the decimal value means nothing. */
export const checksumStored = (bytes: Uint8Array): DerivationStep => ({
  about: 'Big-endian',
  text: `unsigned 0x${hexText(bytes).replaceAll(' ', '')}.`,
})

/** The steps that name the covered bytes, and say whether their checksum equals `stored`. */
export function checksumSteps(layout: Layout, row: number, stored: bigint): Checked {
  const ofBatch = layout.shape(row).words === 'batch.crc'
  const from = layout.end(row)
  const end = layout.end(layout.parent(row))
  const sum = ofBatch ? 'CRC-32C' : 'CRC-32'
  const fields = ofBatch ? 'attributes to the last record' : 'magic to the value'
  const range = `from ${fields}: ${formatQuantity(end - from, 'byte')}, ${hexDigits(from)} to ${hexDigits(end - 1)}.`
  const steps: DerivationStep[] = [{ about: sum, text: range }]
  if (hasRightCrc(layout, row) === true) {
    steps.push({ about: 'Matches', text: 'the computed checksum.' })
    return { steps, computed: stored }
  }
  const computed = computeCrc(layout, row)
  if (computed === undefined) {
    steps.push({ about: 'Not checked', text: 'because the batch is truncated.' })
    return { steps, computed: undefined }
  }
  steps.push({ about: 'Mismatch', text: `with the computed 0x${hexDigits(computed, 8)}.` })
  return { steps, computed: BigInt(computed) }
}
