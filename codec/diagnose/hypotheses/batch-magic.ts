/** Hypothesis: a batch has another magic than 2. The checksum does not cover the magic, so it still proves the batch. */
import { crc32c } from '../../bytes/crc32c.ts'
import { int32At } from '../../bytes/numbers.ts'
import { BATCH_OFFSETS } from '../../records/batch-header.ts'
import { BATCH_HEADER, CRC_START, LOG_OVERHEAD, MAGIC_OFFSET } from '../../records/value.ts'
import { fixEveryBatch } from './every-batch.ts'
import { resolvedSpec } from './header.ts'
import type { FixAttempt, Probe } from './probe.ts'

/** Whether the length and the CRC-32C at `start` are those of a batch, and its magic is not. */
export function hasWrongMagic(bytes: Uint8Array, start = 0, limit = bytes.length): boolean {
  if (bytes[start + MAGIC_OFFSET] === 2 || start + BATCH_HEADER > limit) return false
  const end = start + LOG_OVERHEAD + int32At(bytes, start + BATCH_OFFSETS.length)
  if (end < start + BATCH_HEADER || end > limit) return false
  return crc32c(bytes, start + CRC_START, end) === int32At(bytes, start + BATCH_OFFSETS.crc) >>> 0
}

export function* wrongMagic(probe: Probe): Iterable<FixAttempt> {
  const { bytes, layout } = probe
  if (layout.problems.length === 0) return
  const { fixes, changes } = fixEveryBatch(layout, ({ start, end, limit }) => {
    const change = { start: start + MAGIC_OFFSET, end: start + MAGIC_OFFSET + 1, bytes: Uint8Array.of(2) }
    return hasWrongMagic(bytes, start, limit) ? { end, changes: [change] } : undefined
  })
  if (!fixes[0]) return
  const { site } = fixes[0]
  const offset = site.start + MAGIC_OFFSET
  yield {
    code: 'batch-magic',
    spec: resolvedSpec(probe),
    changes,
    at: { offset, end: offset + 1, path: `${site.path()}.magic` },
    facts: { found: (bytes[offset]! << 24) >> 24, right: 2, places: fixes.length },
  }
}
