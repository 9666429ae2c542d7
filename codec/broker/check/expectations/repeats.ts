/** No request of a check names a topic, a partition, a group or a key twice, so no response should. */
import type { Field } from '../../../rules/field.ts'
import { exists, show } from '../../../rules/response/breach.ts'
import { bySchema, identify, keyOf, listSubjectArrays } from '../../../rules/response/subjects.ts'
import { Fault } from '../outcomes.ts'

/** A producer, by contrast, can have several aborted transactions. */
const UNIQUE_SUBJECTS = new Set(['topic', 'partition', 'group', 'key', 'member'])

const listNested = bySchema(({ name, type }) => {
  if (type.kind === 'struct') return { name, isArray: false }
  return type.kind === 'array' && type.element.kind === 'struct' ? { name, isArray: true } : []
})

/**
 * The first element that repeats another. The mirror rule is for any traffic, so it accepts a topic whose partitions
 * are split over several elements, and any response to a request for all.
 */
export function findRepeat(struct: Field): Fault | undefined {
  for (const array of listSubjectArrays(struct).filter(({ noun }) => UNIQUE_SUBJECTS.has(noun))) {
    const seen = new Set<unknown>()
    for (const element of struct.get(array.name).elements) {
      const at = identify(element, array)[0]!
      if (seen.has(keyOf(at)))
        return new Fault(`${array.name} has the ${array.noun} ${show(at)} more than once.`, {
          at,
          expected: `A response has one element for each ${array.noun}.`,
          key: `repeat ${struct.layout.subject.apiKey} ${array.name}`,
          isMild: true,
        })
      seen.add(keyOf(at))
    }
  }
  for (const { name, isArray } of listNested(struct))
    for (const inner of isArray ? struct.get(name).elements : [struct.get(name)].filter(exists)) {
      const fault = findRepeat(inner)
      if (fault) return fault
    }
  return undefined
}
