/** Finds the compressed records of a batch or wrapper message. */
import type { Layout } from '../layout/layout.ts'
import type { Codec } from './compression/codecs.ts'
import { isCodec } from './compression/codecs.ts'

/** Compressed bytes and the batch or message that holds them. */
export interface CompressedRecords {
  /** The row of the compressed bytes. */
  readonly row: number
  /** The batch or message around it. */
  readonly owner: number
  readonly codec: Codec
  readonly magic: number
  /** The record count in the batch header; messages have none. */
  readonly count?: number
}

/** The compressed bytes of the row, or undefined. */
export function findCompressedRecords(layout: Layout, row: number): CompressedRecords | undefined {
  // A compressed message inside a compressed message is an error. It has a problem and is not opened.
  if (!(row >= 0 && row < layout.rowCount) || layout.origin) return undefined
  const isOwner = ['batch', 'message'].includes(layout.shape(row).role)
  const owner = isOwner ? row : layout.parent(row)
  if (owner < 0) return undefined
  const { role } = layout.shape(owner)
  const children = layout.children(owner)
  const compressed = children.at(-1) ?? -1
  if ((role !== 'batch' && role !== 'message') || (!isOwner && compressed !== row)) return undefined
  const { role: part, type } = compressed < 0 ? { role: '', type: '' } : layout.shape(compressed)
  if (part !== 'opaque' || !isCodec(type)) return undefined
  const valueOf = (name: string): unknown => {
    const child = children.find((at) => layout.shape(at).name === name)
    return child === undefined ? undefined : layout.value(child)
  }
  return {
    row: compressed,
    owner,
    codec: type,
    magic: Number(valueOf('magic')),
    ...(role === 'batch' && { count: Number(valueOf('recordCount')) }),
  }
}
