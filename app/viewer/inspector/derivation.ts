/** How the bytes of a row become its value, step by step, for every kind of row; computed only from the bytes. */
import { hexDigits, type Layout, meaningOf, utf8Decode } from '../../../codec/index.ts'
import { bitSteps, boolStep, fixedInteger, floatingPoint, protobufTagSteps } from './derive/numbers.ts'
import { checksumSteps, checksumStored } from './derive/checksum.ts'
import { bytesSteps, extentStep, textSteps, uuidSteps } from './derive/content.ts'
import { addedToBase } from './derive/deltas.ts'
import { consequence, prefixSteps } from './derive/lengths.ts'
import { batchSteps, openedStep, partNoun, partsStep } from './derive/parts.ts'
import type { Derivation, DerivationInput, DerivationStep } from './derive/step.ts'
import { minusOneStep, twosComplement64, unsignedVarint, zigzag } from './derive/varints.ts'

export type { Derivation, DerivationStep } from './derive/step.ts'

/** The derivation of a row. With `hidden`, it reveals nothing of the content of strings and bytes. */
export function derivation(layout: Layout, row: number, hidden = false, decompressed?: Uint8Array): Derivation {
  const bytes = layout.bytes.subarray(layout.start(row), layout.end(row))
  const subject: DerivationInput = { layout, row, bytes, hidden, decompressed }
  const { code } = layout.shape(row)
  switch (code) {
    case 'none':
    case 'struct':
      return deriveStruct(subject)
    case 'array':
    case 'compactArray':
    case 'records':
    case 'compactRecords':
      return deriveList(subject)
    case 'string':
    case 'compactString':
    case 'bytes':
    case 'compactBytes':
      return derivePrefixed(subject)
    case 'rawBytes':
    case 'rawText':
      return deriveUnprefixed(subject)
    default:
      return bytes.length === 0 ? { steps: [], result: undefined } : deriveScalar(subject)
  }
}

/** Derives a number, a boolean or a UUID. */
function deriveScalar(subject: DerivationInput): Derivation {
  const { bytes } = subject
  switch (subject.layout.shape(subject.row).code) {
    case 'bool':
      return { steps: [boolStep(bytes)], result: bytes[0] !== 0 }
    case 'msgpack': {
      const text = `${hexDigits(bytes[0]!, 2)} is MessagePack's ${subject.layout.shape(subject.row).type}.`
      const rest = bytes.length > 1 ? ' The bytes after it are big-endian.' : ''
      return { steps: [{ about: 'Type byte', text: text + rest }], result: subject.layout.value(subject.row) }
    }
    case 'uuid': {
      const { steps, value } = uuidSteps(bytes)
      return { steps, result: value }
    }
    case 'float64': {
      const { steps, value } = floatingPoint(bytes, 'big')
      return { steps, result: value }
    }
    case 'float':
    case 'double': {
      const { steps, value } = floatingPoint(bytes, 'little')
      return { steps, result: value }
    }
    default:
      return deriveInteger(subject)
  }
}

/** Codes whose values are bigint. */
const BIGINT_CODES = new Set(['int64', 'varlong', 'uvarlong', 'signedVarlong', 'fixed64', 'sfixed64'])

function deriveInteger(subject: DerivationInput): Derivation {
  const { layout, row, bytes } = subject
  const { code, role, words } = layout.shape(row)
  const { steps: read, value } = integer(subject)
  const sum = addedToBase(layout, row, value)
  const checked = role === 'checksum' ? checksumSteps(layout, row, value) : undefined
  const steps = checked === undefined ? read : [checksumStored(bytes)]
  const more = [
    ...(words === 'protobuf.tag' ? protobufTagSteps(value) : bitSteps(layout, row, bytes)),
    consequence(subject, value),
    sum?.step,
    ...(checked?.steps ?? []),
  ]
  return {
    steps: [...steps, ...more.filter((step) => step !== undefined)],
    result: BIGINT_CODES.has(code) ? value : Number(value),
    computed: sum?.computed ?? checked?.computed,
  }
}

function integer({ layout, row, bytes }: DerivationInput): { steps: readonly DerivationStep[]; value: bigint } {
  const { code, role } = layout.shape(row)
  switch (code) {
    case 'uvarint': {
      const { steps, value } = unsignedVarint(bytes, 32)
      if (role !== 'compactCount' && role !== 'compactMeasure') return { steps, value }
      return {
        steps: [...steps, minusOneStep(value, role === 'compactCount' ? 'element' : 'byte', true)],
        value: value - 1n,
      }
    }
    case 'uvarlong':
      return unsignedVarint(bytes, 64)
    case 'varint':
    case 'varlong':
      return then(unsignedVarint(bytes, code === 'varint' ? 32 : 64), zigzag)
    case 'signedVarlong':
      return then(unsignedVarint(bytes, 64), twosComplement64)
    case 'fixed32':
    case 'fixed64':
    case 'sfixed32':
    case 'sfixed64':
      return fixedInteger(bytes, code.startsWith('s'), 'little')
    default:
      return fixedInteger(bytes, !code.startsWith('u'))
  }
}

type Integer = ReturnType<typeof integer>

function then(stored: Integer, next: (stored: bigint) => Integer): Integer {
  const { steps, value } = next(stored.value)
  return { steps: [...stored.steps, ...steps], value }
}

/** Derives a string or bytes with a length prefix. */
function derivePrefixed(subject: DerivationInput): Derivation {
  const { layout, row, bytes, hidden } = subject
  const { code } = layout.shape(row)
  const { steps, content } = prefixSteps(subject)
  if (content < 0) return { steps, result: null }
  const inside = bytes.subarray(content)
  if (code === 'string' || code === 'compactString')
    return { steps: [...steps, ...textSteps(inside, hidden)], result: utf8Decode(inside) }
  const opened = nestedSteps(layout, row, 1)
  return { steps: [...steps, ...(opened ?? bytesSteps(inside, hidden))], result: inside }
}

/** Derives a string or bytes without a length prefix of their own. */
function deriveUnprefixed(subject: DerivationInput): Derivation {
  const { layout, row, bytes, hidden } = subject
  const { code, role } = layout.shape(row)
  if (role === 'nullContent') {
    const { steps } = bytes.length === 4 ? fixedInteger(bytes, true) : then(unsignedVarint(bytes, 32), zigzag)
    return { steps: [...steps, { about: 'Length', text: '−1 means null.' }], result: null }
  }
  const extent = extentStep(subject)
  const compression = role === 'opaque' ? meaningOf(layout, row) : undefined
  // Nothing is known of the encoding of bytes that were not read.
  const isUnread = (role === 'undecoded' || role === 'opaqueMessage') && !hidden
  const ofBytes = compression === undefined && !isUnread ? bytesSteps(bytes, hidden) : []
  const steps = [
    ...(extent ? [extent] : []),
    ...(compression === undefined ? [] : [{ about: 'Compression', text: `${compression}.` }]),
    ...(nestedSteps(layout, row, 0) ?? (code === 'rawText' ? textSteps(bytes, hidden) : ofBytes)),
  ]
  return { steps, result: code === 'rawText' ? utf8Decode(bytes) : bytes }
}

/** The steps for a nested format inside bytes or a string. Its `first` rows are the length, and are skipped. */
function nestedSteps(layout: Layout, row: number, first: number): DerivationStep[] | undefined {
  if (layout.isLeaf(row)) return undefined
  const { carries } = layout.shape(row)
  const parts = partsStep(layout, row, 'part', first)
  return carries === undefined ? [parts] : [{ about: 'Format', text: `${carries}.` }, parts]
}

/** Derives an array from its count and elements, or a records field from its length and batches. */
function deriveList({ layout, row, bytes }: DerivationInput): Derivation {
  if (layout.isLeaf(row)) return { steps: [], result: undefined }
  if (layout.shape(row).joinElements) return { steps: [partsStep(layout, row)], result: layout.value(row) }
  const lead = derivation(layout, row + 1)
  const stated = Number(lead.result)
  const steps = [...lead.steps]
  if (stated < 0) return { steps, result: null }
  steps.push(partsStep(layout, row, partNoun(layout, row), 1))
  const { code } = layout.shape(row)
  const ofRecords = code === 'records' || code === 'compactRecords'
  return { steps, result: ofRecords ? bytes.subarray(layout.end(row + 1) - layout.start(row)) : stated }
}

/** Derives a struct, or a group that has no value of its own. */
function deriveStruct(subject: DerivationInput): Derivation {
  const { layout, row, bytes } = subject
  const { nullable = false, code } = layout.shape(row)
  if (code === 'struct' && nullable && layout.isLeaf(row) && bytes.length > 0) {
    const { steps } = layout.shape(row).field?.tag === -1 ? fixedInteger(bytes, true) : unsignedVarint(bytes, 32)
    return {
      steps: [...steps, { about: 'Marker', text: 'below 1 means a null struct.' }],
      result: null,
    }
  }
  const opened = row === 0 ? openedStep(layout) : undefined
  return { steps: batchSteps(subject) ?? [...(opened ? [opened] : []), partsStep(layout, row)], result: undefined }
}
