/** Says who misses the fields of Kafka's that a user's file renames, removes or gives another type. */
import { traitsOf } from '../analysis/api-traits.ts'
import { selectFactField } from '../analysis/facts/fact-fields.ts'
import { selectRecordField } from '../analysis/facts/scan-frame.ts'
import { isForwardingField } from '../broker/forward/broker-plans.ts'
import type { FieldReader, ResolvedMessage } from '../schema/types.ts'
import { listLostFields, type PlacedField } from './layouts.ts'

type Needs = (placed: PlacedField, kafka: ResolvedMessage) => boolean

/** The model reads the whole bodies of these APIs. */
function isReadWhole(apiKey: number): boolean {
  const { groupProtocol, concerns, setup, isFromNode } = traitsOf(apiKey)
  return [groupProtocol, concerns, setup, isFromNode].some((trait) => trait !== undefined)
}

const NEEDS: Readonly<Record<FieldReader, Needs>> = {
  tap: ({ field }, kafka) => isForwardingField(field, kafka),
  records: ({ field }, kafka) => selectRecordField(field, kafka) !== undefined,
  findings: ({ field, parent }, kafka) =>
    selectFactField(field, kafka, parent) !== undefined || isReadWhole(kafka.schema.apiKey!),
}

export interface Losses {
  /** Whether the file lacks any of Kafka's fields, needed or not. */
  readonly hasLostFields: boolean
  /** The paths of the needed ones. */
  readonly paths: readonly string[]
  readonly missedBy: readonly FieldReader[]
}

export function findLosses(own: ResolvedMessage, kafka: ResolvedMessage): Losses {
  const lost = listLostFields(own, kafka)
  const readers = Object.keys(NEEDS) as FieldReader[]
  const needed = lost.filter((placed) => readers.some((reader) => NEEDS[reader](placed, kafka)))
  // The fields of a renamed array have only lost their path.
  const outermost = ({ path }: PlacedField): string =>
    lost.find((other) => other.path.every((name, depth) => name === path[depth]))!.path.join('.')
  return {
    hasLostFields: lost.length > 0,
    paths: [...new Set(needed.map(outermost))],
    missedBy: readers.filter((reader) => needed.some((placed) => NEEDS[reader](placed, kafka))),
  }
}
