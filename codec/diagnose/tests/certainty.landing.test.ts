/** A position is blamed for the mistake only if no other position explains the bytes as well. */
import { expect, it } from 'vitest'
import { spliced } from '../../bytes/byte-arrays.ts'
import { decodePlain } from '../../frame/decode.ts'
import { hexEncode, listApis } from '../../index.ts'
import type { FrameSpec } from '../../index.ts'
import { bytesOf, messageVectors, nameOf } from '../../testdata/fixtures.ts'
import { int32Bytes } from '../hypotheses/change-bytes.ts'
import { diagnose } from '../diagnose.ts'
import { formatRootCause } from '../wording/format-diagnosis.ts'
import { sitesOf } from '../../testdata/sites.ts'

const NOTHING = new Uint8Array(0)
/** Only every nth frame is used. */
const EVERY = 7

/** Frames of Kafka, each with the offset of a tag count before the end of its body. */
const subjects = messageVectors()
  .filter(({ frame }) => frame !== undefined)
  .filter((_, i) => i % EVERY === 0)
  .flatMap((vector) => {
    const bytes = bytesOf(vector.frame!)
    const { message, version } = vector
    const { apiKey } = listApis().find(({ request, response }) => request === message || response === message)!
    const side = vector.type === 'request' ? 'request' : 'response'
    const spec: FrameSpec = { format: 'size+header+body', side, apiKey, version }
    const layout = decodePlain(bytes, spec)
    const body = layout.start(layout.row('body'))
    const counts = sitesOf(layout).filter(
      ({ kind, offset }) => kind === 'tags' && offset >= body && offset < bytes.length - 1,
    )
    const count = counts[bytes.length % Math.max(1, counts.length)]
    return count ? [{ name: nameOf(vector), bytes, spec, at: count.offset }] : []
  })

it.each([
  ['corrected', (bytes: Uint8Array) => spliced(bytes, [{ start: 0, end: 4, bytes: int32Bytes(bytes.length - 4) }])],
  ['left as it was', (bytes: Uint8Array) => bytes],
])('a missing tag count is never located wrongly and called certain, with the size %s', (_, sized) => {
  const wrong: string[] = []
  let certain = 0
  for (const { name, bytes, spec, at } of subjects) {
    const broken = sized(spliced(bytes, [{ start: at, end: at + 1, bytes: NOTHING }]))
    const { rootCause, explanations } = diagnose(broken, spec)
    const [best] = explanations
    if (!rootCause || rootCause.problem || !best || best.doubt) continue
    certain++
    if (hexEncode(spliced(broken, best.fix?.changes ?? [])) !== hexEncode(bytes))
      wrong.push(`${name}, ${at}: ${formatRootCause(rootCause, best)}`)
  }
  expect(certain).toBeGreaterThan(5)
  expect(wrong).toEqual([])
})
