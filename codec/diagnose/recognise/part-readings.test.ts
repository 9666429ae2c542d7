/** Laws for parts of messages, over every array of structs in every API. */
import { describe, expect, it } from 'vitest'
import { concat } from '../../bytes/byte-arrays.ts'
import { hexDecode } from '../../bytes/hex.ts'
import { getApi, listApis } from '../../catalog/apis.ts'
import { getMessage } from '../../catalog/message-schemas.ts'
import { applyEdit } from '../../edit/apply-edit.ts'
import { sampleValue } from '../../edit/samples.ts'
import { decodeAs, decodeFrame } from '../../frame/decode.ts'
import { bareSpec, type FrameSpec, isPart, sameSpec } from '../../frame/frame-spec.ts'
import { listPartSpecs } from '../../frame/part-specs.ts'
import { valueOf } from '../../frame/value-of.ts'
import type { Layout } from '../../layout/layout.ts'
import { findSecrets, maskBytes } from '../../layout/secrets.ts'
import { rowToKafkaJson } from '../../message/kafka-json.ts'
import { valueOfRow } from '../../message/value.ts'
import { fieldPathOf } from '../../output/row/field-path.ts'
import { layOut } from '../../testdata/example-messages.ts'
import { coverFault, layoutFault } from '../../testdata/layout-fault.ts'
import { findLeak, MESSAGE_KINDS, plantRecord, RECORD_KINDS } from '../../testdata/planted-secrets.ts'
import { int32Bytes } from '../hypotheses/change-bytes.ts'
import { identifyFrames } from '../identify/identify.ts'
import { judgeFrame } from '../judge-frame.ts'
import { Meter } from '../meter.ts'
import { findFittingParts } from './part-readings.ts'

/** The first element of a part's array in a whole message; -1 if it has none. */
function firstElement(whole: Layout, { format }: FrameSpec): number {
  const names = format.slice('part:'.length)
  for (let row = 0; row < whole.rowCount; row++)
    if (whole.shape(row).role === 'element' && fieldPathOf(whole, row)?.names.join('.') === names) return row
  return -1
}

const bytesAt = (layout: Layout, row: number): Uint8Array => layout.bytes.slice(layout.start(row), layout.end(row))
const repeated = (bytes: Uint8Array, count: number): Uint8Array => concat(Array.from({ length: count }, () => bytes))

/** Each array in its oldest and its newest version, with one of its elements in a whole message. */
const CASES = listApis().flatMap((api) => {
  const specs = listPartSpecs({ apiKey: api.apiKey })
  const arrays = Map.groupBy(specs, ({ side, format }) => `${side} ${format}`).values()
  return [...arrays]
    .flatMap((versions) => [...new Set([versions[0]!, versions.at(-1)!])])
    .map((spec) => {
      const { side, version } = spec as Required<FrameSpec>
      const whole = layOut(api, side, version, sampleValue(getMessage(api[side]), version, 'populated'))
      return { name: `${api.name} ${side} v${version} ${spec.format}`, spec, whole, row: firstElement(whole, spec) }
    })
})

const identifyAs = (bytes: Uint8Array, apiKey?: number) => identifyFrames([{ bytes }], { apiKey })
const isMasked = (layout: Layout, row: number): boolean => layout.shape(row).secret === true

describe('a part of a message', () => {
  it.each([1, 3, 500])('has the values of its message, with %i elements', (count) => {
    expect(CASES.length).toBeGreaterThan(400)
    for (const { name, spec, whole, row } of CASES) {
      const part = decodeAs(repeated(bytesAt(whole, row), count), spec)
      expect(coverFault(part), name).toBeUndefined()
      const values = valueOf(part) as unknown[]
      expect([values.length, values.at(-1)], name).toEqual([count, valueOfRow(whole.tape, row)])
    }
  })

  it('has the fields, the JSON and at least the masks of its message', () => {
    for (const { name, spec, whole, row } of CASES) {
      const part = decodeAs(bytesAt(whole, row), spec)
      expect(rowToKafkaJson(part, 0), name).toEqual([rowToKafkaJson(whole, row)])
      for (let inner = row + 1; inner < whole.subtreeEnd(row); inner++) {
        if (whole.shape(inner).role !== 'field' || fieldPathOf(whole, inner)?.message !== whole.name(0)) continue
        const twin = part.row(part.path(1) + whole.path(inner).slice(whole.path(row).length))
        expect(fieldPathOf(part, twin), name).toEqual(fieldPathOf(whole, inner))
        if (isMasked(whole, inner)) expect(isMasked(part, twin), name).toBe(true)
      }
    }
  })

  it('covers every byte wherever it is cut, and is then not well-formed', async () => {
    for (const { name, spec, whole, row } of CASES) {
      const element = bytesAt(whole, row)
      const cut = concat([element, element.subarray(0, -1)])
      expect(layoutFault(decodeAs(cut, spec)), name).toBeUndefined()
      const { status, fix, reaction } = await judgeFrame(cut, spec)
      expect([status, fix, reaction], name).toEqual(['malformed', undefined, undefined])
    }
  })

  it('is edited like its message, and gets no verdict of a broker', async () => {
    for (const { name, spec, whole, row } of CASES) {
      const element = bytesAt(whole, row)
      const part = decodeAs(repeated(element, 3), spec)
      const array = part.path(0)
      expect((await judgeFrame(part.bytes, spec)).violations, name).toEqual([])
      expect(await applyEdit(part, { op: 'remove', path: `${array}[1]`, follow: true })).toEqual(repeated(element, 2))
      const longer = await applyEdit(part, { op: 'insert', path: array, follow: true })
      expect(valueOf(decodeAs(longer, spec)), name).toHaveLength(4)
      for (const field of whole.children(row).filter((one) => /string|^int32$/i.test(whole.shape(one).code))) {
        const edit = { op: 'set', value: whole.shape(field).code === 'int32' ? 77 : 'another name' } as const
        const edited = whole.subject.read(await applyEdit(whole, { ...edit, path: whole.path(field) }))
        const path = `${array}[1].${whole.shape(field).name}`
        const expected = concat([element, bytesAt(edited, edited.row(whole.path(row))), element])
        expect(await applyEdit(part, { ...edit, path }), name).toEqual(expected)
        await applyEdit(part, { ...edit, path, follow: true })
      }
    }
  })
})

describe('recognising a part', () => {
  it.each([1, 3, 500])('finds the array of %i elements', (count) => {
    const missed = CASES.filter(({ spec, whole, row }) => {
      const chosen = { apiKey: spec.apiKey, ...(count > 3 && { version: spec.version }) }
      const found = findFittingParts(repeated(bytesAt(whole, row), count), chosen, new Meter())
      return !found.some((one) => sameSpec(one.spec, spec))
    })
    // Its 4096 iterations look like a shifted number.
    expect(missed.map(({ spec }) => spec.format)).toEqual(['part:Results.CredentialInfos'])
  })

  it.each([1, 3, 500])('mostly puts the array of %i elements first, and only as a guess', (count) => {
    const tried = CASES.filter((_, i) => i % (count > 3 ? 40 : 3) === 0)
    const right = tried.filter(({ name, spec, whole, row }) => {
      const [found] = identifyAs(repeated(bytesAt(whole, row), count), spec.apiKey)
      expect(isPart(found!) && found!.sure, name).toBe(false)
      return found!.format === spec.format
    })
    expect(right.length / tried.length).toBeGreaterThan(0.85)
  })

  it('searches nothing without an API', () => {
    for (const { whole, row } of CASES.filter((_, i) => i % 10 === 0))
      for (const found of identifyAs(bytesAt(whole, row)))
        expect([found, ...found.candidates.map(({ spec }) => spec)].filter(isPart)).toEqual([])
  })

  it('leaves whole frames, frames without a size and bodies alone', () => {
    for (const { name, spec, whole } of CASES)
      for (const start of [0, 4, whole.start(whole.row('body'))])
        expect(identifyAs(whole.bytes.slice(start), spec.apiKey).filter(isPart), `${name} from ${start}`).toEqual([])
  })

  it('leaves frames alone whose size counts itself', () => {
    for (const { name, spec, whole } of CASES) {
      const bytes = concat([int32Bytes(whole.bytes.length), whole.bytes.subarray(4)])
      expect(identifyFrames([{ bytes }], { ...spec, format: undefined }).filter(isPart), name).toEqual([])
    }
  })

  it('is only an alternative to a frame with a right size', () => {
    const [found] = identifyAs(hexDecode('0000000753756363657373')!, getApi('CreateAcls')!.apiKey)
    expect(found!.format).toBe('size+header+body')
    expect(found!.candidates.map(({ spec }) => spec.format)).toContain('part:Results')
  })

  it('is no record set, whose truncated first entry needs a plausible offset and size', () => {
    const formatOf = (hex: string): string => identifyAs(hexDecode(hex)!)[0]!.format
    const rest = '73c62c360000ffffffff0000012c' + '78'.repeat(24)
    expect(formatOf(`00000000000160620000013a${rest}`)).toBe('recordset')
    expect(formatOf(`00090000000160620000013a${rest}`)).not.toBe('recordset')
    expect(formatOf(`000000000001606200020000${rest}`)).not.toBe('recordset')
  })

  it('finds the side and the version of a chosen array', () => {
    const bytes = hexDecode('00000002000000070000000000001267ffffffffffffffffffffffff0010000000')!
    const { apiKey, versions } = getApi('Fetch')!
    const [found] = identifyFrames([{ bytes }], { apiKey, format: 'part:Topics.Partitions' })
    expect(found).toMatchObject({ side: 'request', version: versions.hi, sure: false })
    expect(() => decodeAs(bytes, { ...bareSpec(found!), format: 'part:Topics.Name' })).toThrow(RangeError)
  })
})

describe('a secret in a part', () => {
  const SECRET = 'GqJvQwWxXzZgGjJqQvWw'

  function expectMasked(whole: Layout): void {
    const { side, apiKey, version } = whole.subject
    for (const spec of listPartSpecs({ side, apiKey, version })) {
      const row = firstElement(whole, spec)
      if (row < 0) continue
      for (const count of [1, 3, 500]) {
        const bytes = repeated(bytesAt(whole, row), count)
        const readings = [
          decodeAs(bytes, spec),
          decodeAs(bytes.subarray(0, -3), spec),
          ...identifyAs(bytes, apiKey).flatMap((found) => (isPart(found) ? decodeAs(bytes, bareSpec(found)) : [])),
        ]
        for (const part of readings)
          expect(findLeak(maskBytes(part.bytes, findSecrets(part)), SECRET), `${count} ${spec.format}`).toBeUndefined()
      }
    }
  }

  it.each(['password config', 'plugin config'])('is masked: %s', (kind) => {
    expectMasked(decodeFrame(MESSAGE_KINDS[kind]!(SECRET).frames[0]!))
  })

  it.each(Object.keys(RECORD_KINDS))('is masked in records: %s', async (kind) => {
    const [produce] = (await plantRecord('Produce', RECORD_KINDS[kind]!(SECRET), 0, 1)).frames
    expectMasked(decodeFrame(produce!))
  })
})
