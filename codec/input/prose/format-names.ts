/** Finds the name of a nested format in an identifier beside bytes, such as Copy gives to code. */
import type { Format } from '../../frame/frame-spec.ts'
import { allFormats } from '../../frame/nested-formats.ts'
import { LONE_RECORD } from '../../nested/lone-record.ts'
import type { NestedFormat } from '../../nested/nested-format.ts'

/** Kafka's own structures. Text, numbers and logins fit too many bytes for a name to mean anything. */
const NAMED_GROUPS: readonly NestedFormat['group'][] = ['groups', 'topics', 'control', 'telemetry']

/** The same for a name in the style of any language. */
const toKey = (name: string): string => name.toLowerCase().replace(/[^a-z\d]/g, '')

let formats: ReadonlyMap<string, Format> | undefined

const listFormatKeys = (): ReadonlyMap<string, Format> =>
  (formats ??= new Map<string, Format>([
    ...allFormats()
      .filter(({ group }) => NAMED_GROUPS.includes(group))
      .map(({ name }) => [toKey(name), `reading:${name}`] as const),
    ['metadatarecord', 'metadata-record-value'],
    // "Record" alone is a word of prose.
    ['recordbytes', `reading:${LONE_RECORD.name}`],
  ]))

/** The format that the last such identifier of a text names. */
export const findFormatName = (text: string): Format | undefined =>
  (text.match(/\w+/g) ?? []).map((word) => listFormatKeys().get(toKey(word))).findLast((format) => format !== undefined)
