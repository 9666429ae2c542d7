/** Judges the values of configs. A broker's plugins have any names, so there a value must be known to be harmless. */
import { utf8Decode } from '../../bytes/utf8.ts'
import { BROKER_CONFIGS } from '../../catalog/settings/broker-configs.ts'
import { shapeIndex } from '../../layout/graft.ts'
import { readContent, readValue } from '../../layout/read-value.ts'
import type { Secrecy } from '../../layout/secrets.ts'
import type { NodeShape } from '../../layout/shape.ts'
import type { Tape } from '../../layout/tape.ts'
import { isPlainText } from '../row-helpers.ts'
import { SECRET_CONFIG } from './secret-fields.ts'

/** The values of Kafka's ConfigResource.Type. */
const TOPIC_RESOURCE = 2
const [BROKER_LOGGER, CLIENT_METRICS, GROUP] = [8, 16, 32]

/** Also a type that is not known, or could not be read. */
const mayBeBroker = (type: number | undefined): boolean =>
  ![TOPIC_RESOURCE, BROKER_LOGGER, CLIENT_METRICS, GROUP].includes(type ?? -1)

/** A listener's name, and before a SASL config also a mechanism's. */
const LISTENER_PREFIX = /^listener\.name\.[^.]+\.(?:[^.]+\.(?=sasl\.))?/

function isKnownHarmless(name: string): boolean {
  const plain = name.replace(LISTENER_PREFIX, '')
  return Object.entries(BROKER_CONFIGS).some(([type, names]) => type !== 'password' && names.includes(plain))
}

const NUMBER_OR_BOOLEAN = /^(?:[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?|true|false|)$/i

interface Config {
  readonly resourceType: number | undefined
  readonly name: string
  readonly value: string
  /** What the broker says, if it does. */
  readonly isSensitive?: boolean | undefined
}

export function judgeConfig({ resourceType, name, value, isSensitive }: Config): Secrecy | undefined {
  if (isSensitive === true || SECRET_CONFIG.test(name)) return 'secret'
  if (isSensitive === false || !mayBeBroker(resourceType)) return undefined
  return NUMBER_OR_BOOLEAN.test(value.trim()) || isKnownHarmless(name) ? undefined : 'unvetted'
}

const CONFIG_FIELDS: ReadonlySet<string> = new Set(['ResourceType', 'Name', 'Value', 'IsSensitive'])

function roleOf({ field, name, role, code }: NodeShape): string | undefined {
  if (field && CONFIG_FIELDS.has(name)) return name
  // Also the client id: with a wrong length, it has the body in it.
  const isString = code === 'string' || code === 'compactString'
  return role === 'undecoded' || role === 'tagData' ? role : isString ? 'string' : undefined
}

/** The rows that hold the value of a config, or may hold it because the message is broken, and must be masked. */
export function findSecretConfigs(tape: Tape, isOfTopics: boolean): Map<number, Secrecy> {
  const found = new Map<number, Secrecy>()
  const roles = tape.shapes.map(roleOf)
  const isBroken = tape.problems.some(({ severity }) => severity !== 'info')
  let resourceType = isOfTopics ? TOPIC_RESOURCE : undefined
  let name = ''
  let valueRow = -1
  let awaitsValue = false
  /** The latest IsSensitive, which also holds for the deeper values of the config's synonyms. */
  let flag: { readonly depth: number; readonly isSensitive: boolean } | undefined
  const textAt = (row: number): string => utf8Decode(readContent(tape, row) ?? new Uint8Array(0))
  const judgeValue = (): void => {
    const value = textAt(valueRow)
    const secrecy = value === '' ? undefined : judgeConfig({ resourceType, name, value, ...flag })
    if (secrecy) found.set(valueRow, secrecy)
    else found.delete(valueRow)
  }
  for (let row = 0; row < tape.length; row++) {
    const role = roles[shapeIndex(tape, row)]
    if (role === undefined) continue
    if (role === 'ResourceType') resourceType = Number(readValue(tape, row))
    else if (role === 'Name') {
      name = textAt(row)
      awaitsValue = true
      if (flag && tape.depthOf(row) <= flag.depth) flag = undefined
    } else if (role === 'Value') {
      valueRow = row
      awaitsValue = false
      judgeValue()
    } else if (role === 'IsSensitive') {
      flag = { depth: tape.depthOf(row), isSensitive: readValue(tape, row) === true }
      judgeValue()
    }
    const mayHoldValue = isBroken && mayBeBroker(resourceType) && !found.has(row)
    if (mayHoldValue && isMisread(tape, row, role, awaitsValue && isKnownHarmless(name))) found.set(row, 'unvetted')
  }
  return found
}

/** A string's length has at most this many bytes. */
const MAX_LENGTH_BYTES = 3

/** Whether a row of a broken message can have bytes of other fields. A string with a wrong length has their lengths too. */
function isMisread(tape: Tape, row: number, role: string, isHarmlessNext: boolean): boolean {
  const content = readContent(tape, row)
  if (!content) return false
  if (role !== 'undecoded' && role !== 'tagData') return !isPlainText(content)
  const afterLength = content.subarray(MAX_LENGTH_BYTES)
  return afterLength.length > 0 && !(isHarmlessNext && isPlainText(afterLength))
}
