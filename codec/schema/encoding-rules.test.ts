import { expect, it } from 'vitest'
import { getMessage, listMessages, resolveMessage, rulesParagraph } from '../index.ts'
import { planMessage } from '../message/plan.ts'

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  string: 'strings',
  bytes: 'byte arrays',
  records: 'records',
  array: 'arrays',
}

/** The kinds of fields that the decoder reads with a compact length, and those with a length of fixed width. */
function lengthsIn(name: string, version: number): { readonly compact: string[]; readonly fixed: string[] } {
  const { table } = planMessage(resolveMessage(getMessage(name), version), 'request')
  const codes = new Set(table.filter(({ field }) => field).map(({ code }) => code.toLowerCase()))
  const kinds = Object.keys(DESCRIPTIONS)
  return {
    compact: kinds.filter((kind) => codes.has(`compact${kind}`)),
    fixed: kinds.filter((kind) => codes.has(kind)),
  }
}

const describeKinds = (kinds: readonly string[]): string[] => kinds.map((kind) => DESCRIPTIONS[kind] ?? '').sort()
const split = (text: string | undefined): string[] => (text ? text.split(/, | and /).sort() : [])

it('mentions the kinds of lengths that the decoder reads, for every message and version', () => {
  for (const { name, validVersions } of listMessages())
    for (let version = validVersions.lo; version <= validVersions.hi; version++) {
      const text = rulesParagraph(getMessage(name), version)
      const { compact, fixed } = lengthsIn(name, version)
      const label = `${name} v${String(version)}: ${text}`
      expect(split(/the lengths of (.*?) are unsigned varints/.exec(text)?.[1]), label).toEqual(describeKinds(compact))
      if (text.includes('is flexible')) {
        expect(text.includes('keeps its fixed width'), label).toBe(fixed.length > 0)
        continue
      }
      expect(text.includes('an int16 before strings'), label).toBe(fixed.includes('string'))
      expect(split(/an int32 before (.*?), and/.exec(text)?.[1]), label).toEqual(
        describeKinds(fixed.filter((kind) => kind !== 'string')),
      )
    }
})
