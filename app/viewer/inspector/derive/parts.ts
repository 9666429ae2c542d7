/** Rows that consist of others: structs, arrays, record sets, and bytes that were opened. */
import {
  formatCompressedSizes,
  formatQuantity,
  isCodec,
  type Layout,
  measureBatch,
  type RecordSizes,
} from '../../../../codec/index.ts'
import type { DerivationInput, DerivationStep } from './step.ts'

const MAX_NAMED_PARTS = 6

/** What a row consists of, in order, with the bytes of each part. The `first` parts, which are explained already, are left out. */
export function partsStep(layout: Layout, row: number, noun = 'part', first = 0): DerivationStep {
  const parts = layout.children(row).slice(first)
  const size = formatQuantity(parts[0] === undefined ? 0 : layout.end(row) - layout.start(parts[0]), 'byte')
  if (parts.length === 0) return { about: size, text: first === 0 ? 'of content.' : 'follow.' }
  const named = parts
    .slice(0, MAX_NAMED_PARTS)
    .map((part) => `${partName(layout, part)} ${String(layout.end(part) - layout.start(part))}\u00a0B`)
  const rest = parts.length - named.length
  const list = rest > 0 ? `${named.join(', ')}, and ${String(rest)} more` : named.join(', ')
  return { about: size, text: `in ${formatQuantity(parts.length, noun)}: ${list}.` }
}

/** What a batch or message spends its bytes on. Undefined for other rows, and if its lengths are wrong. */
export function batchSteps({ layout, row, bytes, decompressed }: DerivationInput): DerivationStep[] | undefined {
  const { role } = layout.shape(row)
  const sizes = role === 'batch' || role === 'message' ? measureBatch(bytes, decompressed) : undefined
  if (!sizes) return undefined
  const { header, compressed, records } = sizes
  const step = (size: number, text: string): DerivationStep => ({ about: formatQuantity(size, 'byte'), text })
  const split = ({ framing, payload }: RecordSizes): string =>
    `framing ${framing}, payload ${payload} (keys${role === 'batch' ? ', values and record headers' : ' and values'}).`
  if (compressed === undefined) return [step(bytes.length, `in all: header ${header}, ${split(records!)}`)]
  return [
    step(bytes.length, `in all: header ${header}, compressed ${compressed}.`),
    ...(records ? [step(records.framing + records.payload, `decompressed: ${split(records)}`)] : []),
  ]
}

/** A part's name. An element has only its index. */
const partName = (layout: Layout, row: number): string => {
  const { role } = layout.shape(row)
  const name = layout.name(row)
  return role === 'element' ? name.slice(name.lastIndexOf('[')) : name
}

/** What the elements of an array or the entries of a record set are called. */
export function partNoun(layout: Layout, row: number): string {
  const { code } = layout.shape(row)
  return code === 'records' || code === 'compactRecords'
    ? 'entry'
    : code === 'array' || code === 'compactArray'
      ? 'element'
      : 'part'
}

/** The step that says which codec produced a decompressed layout; undefined for other layouts. */
export function openedStep(content: Layout): DerivationStep | undefined {
  if (!content.origin) return undefined
  const { layout, row } = content.origin
  const codec = layout.shape(row).type
  if (codec === 'uncompressed') return { about: 'opened', text: 'Offsets count from the first record.' }
  const onWire = layout.content(row)?.length ?? layout.end(row) - layout.start(row)
  return {
    about: isCodec(codec) ? codec : 'opened',
    text: `${formatCompressedSizes(onWire, content.bytes.length, layout.isWhole(row))}; offsets count from the first decompressed byte.`,
  }
}
