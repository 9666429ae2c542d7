/** Deltas: the offsets and timestamps of records, which are relative to those of their batch. */
import type { Layout } from '../../../../codec/index.ts'
import { signed, type DerivationStep } from './step.ts'

interface Sum {
  readonly step: DerivationStep
  readonly computed: bigint
}

/** Adds the delta at `row` to its base offset or base timestamp; undefined if the row is not a delta. */
export function addedToBase(layout: Layout, row: number, value: bigint): Sum | undefined {
  switch (layout.shape(row).words) {
    case 'record.offsetDelta':
      return offset(batchAround(layout, row), 'baseOffset', value)
    case 'batch.lastOffsetDelta':
      return offset({ layout, row: layout.parent(row) }, 'baseOffset', value)
    case 'record.timestampDelta':
      return time(batchAround(layout, row), value)
    case 'message.offset':
      return wrapped(layout, value)
    default:
      return undefined
  }
}

interface LayoutRow {
  readonly layout: Layout
  readonly row: number
}

/** The batch of a record. It can be in the bytes that these were decompressed from. */
function batchAround(layout: Layout, row: number): LayoutRow | undefined {
  const batch = layout.lineage(row).findLast((at) => layout.shape(at).role === 'batch')
  if (batch !== undefined) return { layout, row: batch }
  const { origin } = layout
  return origin && { layout: origin.layout, row: origin.layout.parent(origin.row) }
}

function numberIn({ layout, row }: LayoutRow, name: string): bigint | undefined {
  const found = layout.children(row).find((child) => layout.shape(child).name === name)
  const value = found === undefined ? undefined : layout.value(found)
  return typeof value === 'number' || typeof value === 'bigint' ? BigInt(value) : undefined
}

const plus = (base: bigint, value: bigint): string =>
  value < 0n ? `${signed(base)} − ${String(-value)}` : `${signed(base)} + ${String(value)}`

function offset(batch: LayoutRow | undefined, name: string, value: bigint): Sum | undefined {
  const base = batch && numberIn(batch, name)
  if (base === undefined) return undefined
  const computed = base + value
  return { step: { about: 'Base offset', text: `${plus(base, value)} = offset ${signed(computed)}.` }, computed }
}

function time(batch: LayoutRow | undefined, value: bigint): Sum | undefined {
  if (batch === undefined) return undefined
  const appended = ((numberIn(batch, 'attributes') ?? 0n) & 8n) !== 0n
  const base = numberIn(batch, appended ? 'maxTimestamp' : 'baseTimestamp')
  if (base === undefined) return undefined
  // With log-append time every record has the time of its batch.
  if (appended)
    return {
      step: {
        about: 'LogAppendTime',
        text: `ignores the delta and uses the batch’s maxTimestamp, ${signed(base)}.`,
      },
      computed: base,
    }
  const computed = base + value
  return {
    step: { about: 'Base timestamp', text: `${plus(base, value)} = ${signed(computed)} ms since the epoch.` },
    computed,
  }
}

/**
 * The absolute offset of a legacy message in a compressed wrapper of magic 1. Inner offsets are relative to the first
 * message, and the wrapper has the absolute offset of the last.
 */
function wrapped(layout: Layout, value: bigint): Sum | undefined {
  const { origin } = layout
  if (!origin) return undefined
  const wrapper = { layout: origin.layout, row: origin.layout.parent(origin.row) }
  const last = layout.children(0).findLast((row) => layout.shape(row).role === 'message')
  const outer = numberIn(wrapper, 'offset')
  const inner = last === undefined ? undefined : numberIn({ layout, row: last }, 'offset')
  if (numberIn(wrapper, 'magic') !== 1n || outer === undefined || inner === undefined) return undefined
  const computed = outer - inner + value
  const text = `has the offset of its last message: ${signed(outer)} − ${signed(inner)} + ${signed(value)} = offset ${signed(computed)}.`
  return { step: { about: 'Wrapper', text }, computed }
}
