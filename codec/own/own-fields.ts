/** Tells the fields that a file adds from those that Kafka's own message has. Only those have Kafka's value names. */
import { escapeControls } from '../bytes/visible-text.ts'
import type { FieldSchema, MessageSchema } from '../schema/types.ts'
import { elementOf } from './check-schema.ts'

export const canHoldText = (field: FieldSchema): boolean => ['string', 'bytes'].includes(elementOf(field))

/** A number that has become a string is another field. */
const isSameField = (a: FieldSchema, b: FieldSchema): boolean => a.name === b.name && canHoldText(a) === canHoldText(b)

const fieldsIn = ({ commonStructs }: MessageSchema, field: FieldSchema): readonly FieldSchema[] =>
  field.fields ?? commonStructs.find(({ name }) => name === elementOf(field))?.fields ?? []

/** Those of `own` that `kafka` has at the same path, in any version. */
function findKafkaFields(own: MessageSchema, kafka: MessageSchema): Set<FieldSchema> {
  const found = new Set<FieldSchema>()
  const visit = (fields: readonly FieldSchema[], ofKafka: readonly FieldSchema[]): void => {
    for (const field of fields) {
      const same = ofKafka.filter((other) => isSameField(field, other))
      if (same.length === 0 || found.has(field)) continue
      found.add(field)
      visit(
        fieldsIn(own, field),
        same.flatMap((other) => fieldsIn(kafka, other)),
      )
    }
  }
  visit(own.fields, kafka.fields)
  return found
}

/** Sets `isOwn`, and makes each description one line that is safe in any output. */
export function markOwnFields(own: MessageSchema, kafka: MessageSchema | undefined): MessageSchema {
  const ofKafka = kafka && findKafkaFields(own, kafka)
  const markAll = (fields: readonly FieldSchema[]): FieldSchema[] =>
    fields.map((field) => ({
      ...field,
      ...(!ofKafka?.has(field) && { isOwn: true }),
      ...(field.about !== undefined && { about: escapeControls(field.about.replace(/[\t\n\r\u2028\u2029]+/g, ' ')) }),
      ...(field.fields && { fields: markAll(field.fields) }),
    }))
  return {
    ...own,
    fields: markAll(own.fields),
    commonStructs: own.commonStructs.map((struct) => ({ ...struct, fields: markAll(struct.fields) })),
  }
}
