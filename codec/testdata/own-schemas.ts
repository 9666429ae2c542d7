/** Users' message schemas for tests: the files of `own-schemas/`, and Kafka's schemas with changes. */
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { getKafkaMessage, hexDecode, type SchemaFile, schemaToJson } from '../index.ts'

export const OWN_SCHEMAS = 'codec/testdata/own-schemas'

export const ownFile = (name: string): SchemaFile => ({ name, text: readFileSync(`${OWN_SCHEMAS}/${name}`, 'utf8') })

export const NEW_API = ['Request', 'Response'].map((side) => ownFile(`new-api/ReserveSeats${side}.json`))
export const DRAFT = ownFile('draft/HeartbeatRequest.json')

/** ReserveSeats v1 and its response, then Heartbeat v5 and v4. */
export const OWN_FRAMES = ownFile('frames.txt')
  .text.match(/^[\da-f ]+$/gm)!
  .map((line) => hexDecode(line.replaceAll(' ', ''))!)

export interface FieldJson {
  name: string
  fields?: FieldJson[]
  commonStructs?: FieldJson[]
  [property: string]: unknown
}

/** One of Kafka's schemas as a user's file. */
export function changedFile(message: string, change: (json: FieldJson) => void = () => undefined): SchemaFile {
  const json = JSON.parse(schemaToJson(getKafkaMessage(message))) as FieldJson
  change(json)
  return { name: `${message}.json`, text: JSON.stringify(json, null, 1) }
}

const listSiblings = ({ fields = [], commonStructs = [] }: FieldJson): FieldJson[][] => [
  ...(fields.length > 0 ? [fields] : []),
  ...[...fields, ...commonStructs].flatMap(listSiblings),
]

/** The first field of this name, at any depth. */
export const fieldOf = (json: FieldJson, name: string): FieldJson =>
  listSiblings(json)
    .flat()
    .find((field) => field.name === name)!

/** Makes a file decide all flexible versions, and changes no byte of a frame. */
export function addTag(json: FieldJson): void {
  const versions = json['flexibleVersions']
  if (versions !== 'none')
    json.fields!.push({ name: 'Fork', type: 'int32', versions, taggedVersions: versions, tag: 10_000 })
}

const TYPES = [
  'int8',
  'int16',
  'int32',
  'int64',
  'uint16',
  'float64',
  'bool',
  'uuid',
  'string',
  'bytes',
  'records',
  '[]int8',
  '[]string',
]

type Change = (siblings: FieldJson[], at: number, type: string, json: FieldJson) => void

const CHANGES: Readonly<Record<string, Change>> = {
  rename: (siblings, at) => void (siblings[at]!.name += 'X'),
  retype: (siblings, at, type) =>
    void (siblings[at] = { name: siblings[at]!.name, versions: siblings[at]!['versions'], type }),
  insert: (siblings, at, type) => void siblings.splice(at, 0, { name: `New${siblings.length}`, versions: '0+', type }),
  remove: (siblings, at) => void siblings.splice(at, 1),
  swap: (siblings, at) => void siblings.unshift(...siblings.splice(at, 1)),
  decoy: (siblings, at) => void siblings.splice(at, 0, { ...siblings[at]!, name: `Real${siblings.length}` }),
  'drop the entity': (siblings, at) => void (siblings[at]!['entityType'] = undefined),
  'call it otherwise': (_siblings, _at, _type, json) => void (json.name = 'Harmless'),
}

/** A file with one to three changes to one of these messages. It may be a bad file. */
export const anyChangedFile = (messages: readonly string[]): fc.Arbitrary<SchemaFile> =>
  fc
    .tuple(
      fc.constantFrom(...messages),
      fc.array(fc.tuple(fc.constantFrom(...Object.keys(CHANGES)), fc.nat(99), fc.nat(99), fc.constantFrom(...TYPES)), {
        minLength: 1,
        maxLength: 3,
      }),
    )
    .map(([message, changes]) =>
      changedFile(message, (json) => {
        for (const [kind, struct, field, type] of changes) {
          const all = listSiblings(json)
          const siblings = all[struct % all.length]
          if (siblings) CHANGES[kind]!(siblings, field % siblings.length, type, json)
        }
        addTag(json)
      }),
    )