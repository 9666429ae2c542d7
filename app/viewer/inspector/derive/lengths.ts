/** What a length, a count, a marker or a tag number says about the bytes around it. */
import { formatQuantity, contentStart, type Layout, type NodeShape } from '../../../../codec/index.ts'
import { type DerivationStep, type DerivationInput } from './step.ts'
import { minusOneStep, unsignedVarint } from './varints.ts'
import { fixedInteger } from './numbers.ts'

/** The last step for a number that describes other rows: what it means for them. */
export function consequence({ layout, row }: DerivationInput, value: bigint): DerivationStep | undefined {
  const { role, words } = layout.shape(row)
  if (words?.startsWith('avro.') === true && role !== 'prefix') return avroStep(layout.shape(row), value)
  const about = role === 'marker' ? 'Marker' : role === 'prefix' ? 'Length' : 'Count'
  switch (role) {
    case 'count':
    case 'compactCount':
      if (value < 0n) return role === 'count' ? { about, text: '−1 means a null array.' } : undefined
      if (value === 0n && isIndexCount(layout, row))
        return { about, text: '0 is short for [0], the schema’s first message.' }
      return role === 'compactCount' ? undefined : { about, text: follows(value, counted(layout, row)) }
    case 'tagCount':
      return { about, text: value === 0n ? 'No tagged field follows.' : follows(value, 'tagged field') }
    case 'prefix': {
      const next = layout.shape(row + 1)
      return { about, text: `The next field, ${next.label ?? next.name}, has ${formatQuantity(value, 'byte')}.` }
    }
    case 'measure':
    case 'compactMeasure':
      return measured(layout, row, value)
    case 'marker':
      return { about, text: value > 0n ? 'The struct is present.' : 'The struct is null.' }
    case 'tagNumber':
      return words === 'protobuf.tag' ? undefined : { about: `Tag ${value}`, text: tagText(layout, row) }
    default:
      return undefined
  }
}

function avroStep({ words, names }: NodeShape, value: bigint): DerivationStep | undefined {
  const name = names?.[Number(value)]
  if (name !== undefined)
    return { about: words === 'avro.enum' ? 'Enum index' : 'Union index', text: `${value} selects ${name}.` }
  if (words === 'avro.size') return { about: 'Block size', text: `the items take ${formatQuantity(value, 'byte')}.` }
  if (words !== 'avro.count') return undefined
  const negative = `negative, so the size of the block follows, then ${formatQuantity(-value, 'item')}.`
  return { about: 'Block count', text: value === 0n ? '0 is the end.' : value < 0n ? negative : follows(value, 'item') }
}

const follows = (value: bigint, noun: string): string =>
  value === 0n ? `No ${noun} follows.` : `${formatQuantity(value, noun)} follow${value === 1n ? 's' : ''}.`

const isIndexCount = (layout: Layout, row: number): boolean =>
  layout.shape(layout.parent(row)).words === 'registry.indexes'

function counted(layout: Layout, row: number): string {
  const { name } = layout.shape(row)
  return name === 'recordCount' ? 'record' : name === 'headerCount' ? 'header' : 'element'
}

/** The row that a length belongs to. It counts from after itself to the end of that row. */
function measuredBy(layout: Layout, row: number): number {
  const parent = layout.parent(row)
  // The size is in a group of its own and counts the rest of the frame.
  return layout.shape(parent).words === 'frame' ? layout.parent(parent) : parent
}

/** Compares a declared length with the bytes that are present. */
function measured(layout: Layout, row: number, value: bigint): DerivationStep {
  if (value < 0n) return { about: 'Length', text: '−1 means null.' }
  const owner = measuredBy(layout, row)
  const there = BigInt(layout.end(owner) - layout.end(row))
  const { label, name, role } = layout.shape(owner)
  const what = role === 'root' ? 'the frame' : (label ?? name)
  const text = `${formatQuantity(value, 'byte')} follow${value === 1n ? 's' : ''}, to the end of ${what}`
  return { about: 'Length', text: there === value ? `${text}.` : `${text}, but ${String(there)} are present.` }
}

function tagText(layout: Layout, row: number): string {
  const parent = layout.parent(row)
  const known = layout.children(parent).find((child) => layout.shape(child).role === 'field')
  return known === undefined ? 'is unknown at this version.' : `is ${layout.name(known)}.`
}

/** The steps for the length prefix of a string or bytes, and the offset at which the content begins (-1 for null). */
export function prefixSteps({ layout, row, bytes }: DerivationInput): { steps: DerivationStep[]; content: number } {
  const shape = layout.shape(row)
  const { code, nullable = false } = shape
  const content = contentStart(shape, bytes, 0)
  const prefix = content < 0 ? bytes : bytes.subarray(0, content)
  if (code === 'compactString' || code === 'compactBytes') {
    const { steps, value } = unsignedVarint(prefix, 32)
    return { steps: [...steps, minusOneStep(value, 'byte', nullable)], content }
  }
  const { steps, value } = fixedInteger(prefix, true)
  const meant =
    value < 0n
      ? { about: 'Length', text: '−1 means null.' }
      : {
          about: 'Length',
          text: `${follows(value, 'byte')}${nullable ? ' −1 would mean null.' : ''}`,
        }
  return { steps: [...steps, meant], content }
}
