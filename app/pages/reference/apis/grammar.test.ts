import { describe, expect, it } from 'vitest'
import { encodeFrame, getApi, getMessage, listApis, sampleValue, SIDES } from '../../../../codec/index.ts'
import { recordedFrames } from '../../../../codec/testdata/diagnosis-trials.ts'
import { WIRE_TYPES } from '../../../text/reference/wire-types.ts'
import { formatGrammar } from './grammar.ts'

interface Rule {
  readonly name: string
  readonly type: string
  readonly constant: number | undefined
  readonly children: Rule[]
}

function parseGrammar(text: string): Rule[] {
  const levels: Rule[][] = [[]]
  for (const line of text.split('\n').slice(1)) {
    const [, indent, name, type, constant] = /^( *)(\S.*?) {2,}(.+?)(?: = (\d+))?(?: +#.*)?$/.exec(line)!
    const rule = { name: name!, type: type!, constant: constant ? Number(constant) : undefined, children: [] }
    levels[indent!.length / 2]!.push(rule)
    levels[indent!.length / 2 + 1] = rule.children
  }
  return levels[0]!
}

const WIDTHS: Readonly<Record<string, number>> = {
  ...{ BOOLEAN: 1, INT8: 1, INT16: 2, UINT16: 2, INT32: 4, UINT32: 4 },
  ...{ INT64: 8, FLOAT64: 8, UUID: 16 },
}

/** Reads a frame by the text of its grammar, without the codec. Returns where it ended, and the rules that it used. */
function readByGrammar(rules: readonly Rule[], bytes: Uint8Array, skipsUnknownTags = false) {
  const buffer = Buffer.from(bytes)
  const used = new Set<Rule>()
  let at = 0
  const readInt = (width: number): number => buffer.readIntBE((at += width) - width, width)
  const readVarint = (): number => {
    const byte = buffer.readUInt8(at++)
    return byte < 128 ? byte : byte - 128 + 128 * readVarint()
  }
  const readTags = (known: readonly Rule[]): void => {
    for (let count = readVarint(); count > 0; count--) {
      const [tag, size] = [readVarint(), readVarint()]
      const end = at + size
      const rule = known.find(({ name }) => name.startsWith(`tag ${tag}: `))
      if (rule) read(rule)
      else if (skipsUnknownTags) at = end
      if (at !== end) throw new Error(`Tag ${tag} ends at ${end}, its rule at ${at}`)
    }
  }
  const read = (rule: Rule, type = rule.type): void => {
    used.add(rule)
    const [, isCompact, isNullable, kind, element] = /^(COMPACT_)?(NULLABLE_)?(\w+)(?: of (.+))?$/.exec(type)!
    if (rule.constant !== undefined) return expect(readInt(WIDTHS[type]!)).toBe(rule.constant)
    if (type in WIDTHS) return void (at += WIDTHS[type]!)
    if (kind === 'TAG_BUFFER') return readTags(rule.children)
    if (kind === 'STRUCT')
      return isNullable && readInt(1) < 0 ? undefined : rule.children.forEach((child) => read(child))
    const length = isCompact ? readVarint() - 1 : readInt(kind === 'STRING' ? 2 : 4)
    if (length < 0 && !isNullable) throw new Error(`${rule.name} is null`)
    if (element === undefined) at += Math.max(length, 0)
    else for (let i = 0; i < length; i++) read(rule, element)
  }
  for (const rule of rules) read(rule)
  return { end: at, used }
}

const flatten = (rules: readonly Rule[]): Rule[] => rules.flatMap((rule) => [rule, ...flatten(rule.children)])

describe('the grammar', () => {
  it.each(listApis())('of $name reads exactly the bytes of each sample, and has no unused line', (api) => {
    const types = WIRE_TYPES.map(({ name }) => name)
    for (let version = api.versions.lo; version <= api.versions.hi; version++)
      for (const side of SIDES) {
        const rules = parseGrammar(formatGrammar(api, side, version))
        const unused = new Set(flatten(rules))
        for (const kind of ['example', 'populated', 'smallest', 'defaults', 'nulls'] as const) {
          const body = sampleValue(getMessage(api[side]), version, kind)
          const bytes = encodeFrame({ side, apiKey: api.apiKey, version, body })
          const { end, used } = readByGrammar(rules, bytes)
          expect(end, `${kind} ${side} v${version}`).toBe(bytes.length)
          for (const rule of used) unused.delete(rule)
        }
        // The samples leave the header's optional field out.
        const names = [...unused].map(({ name }) => name).filter((name) => name !== 'tag 0: client_instance_id')
        expect(names, `${side} v${version}`).toEqual([])
        expect(types).toEqual(
          expect.arrayContaining([...new Set(flatten(rules).flatMap(({ type }) => type.split(' of ')))]),
        )
      }
  })

  it('reads the frames of real clients and brokers', () => {
    const frames = recordedFrames()
    expect(frames.length).toBeGreaterThan(100)
    for (const { bytes, known } of frames) {
      const grammar = formatGrammar(getApi(known.apiKey)!, known.side, known.version)
      expect(readByGrammar(parseGrammar(grammar), bytes, true).end, grammar).toBe(bytes.length)
    }
  })

  it('shows the header, the compact forms and both tag buffers', () => {
    expect(formatGrammar(getApi('ApiVersions')!, 'request', 3).split('\n')).toEqual([
      '# ApiVersionsRequest v3',
      'size                     INT32  # of all that follows',
      'header                   STRUCT  # v2',
      '  request_api_key        INT16 = 18',
      '  request_api_version    INT16 = 3',
      '  correlation_id         INT32',
      '  client_id              NULLABLE_STRING',
      '  tagged_fields          TAG_BUFFER',
      'body                     STRUCT',
      '  ClientSoftwareName     COMPACT_STRING',
      '  ClientSoftwareVersion  COMPACT_STRING',
      '  tagged_fields          TAG_BUFFER',
    ])
  })
})
