/** Applies the rules for single fields to a response, and remembers the values that later responses must repeat. */
import { Field } from '../../rules/field.ts'
import { fieldAt } from '../../rules/response/check-response.ts'
import { exists, hasError } from '../../rules/response/breach.ts'
import { decodeRequest } from '../send/policy.ts'
import { FIELD_RULES, type FieldRule, type Situation } from './expectations/field-rules.ts'
import { Fault, showValue } from './outcomes.ts'
import type { SentRequest } from './requests.ts'

/** Beside an error code, the other fields are placeholders. */
function listFields(struct: Field, [name, ...rest]: readonly string[]): Field[] {
  const field = struct.get(name!)
  if (hasError(struct) || !exists(field)) return []
  return rest.length === 0 ? [field] : field.elements.flatMap((element) => listFields(element, rest))
}

export class FieldComparer {
  /** By the rule and its subject. */
  readonly #first = new Map<string, { readonly value: string; readonly source: string }>()

  constructor(private readonly run: Omit<Situation, 'request'>) {}

  /** At most one warning for each rule. */
  compare(body: Field, sent: SentRequest): Fault[] {
    const places = FIELD_RULES.flatMap((rule) =>
      rule.at.flatMap((place) => {
        const [api, ...path] = place.split('.')
        return api === sent.api ? { rule, place, fields: listFields(body, path) } : []
      }),
    ).filter(({ fields }) => fields.length > 0)
    if (places.length === 0) return []
    const situation = { ...this.run, request: fieldAt(decodeRequest(sent.bytes), 'body') }
    return places.flatMap(({ rule, place, fields }) => {
      for (const at of fields) {
        const actual = this.#judge(rule, at, situation, sent.name)
        if (actual !== undefined) return new Fault(actual, { at, expected: rule.expected, key: place, isMild: true })
      }
      return []
    })
  }

  /** What is wrong with the field, if anything. */
  #judge(rule: FieldRule, field: Field, situation: Situation, source: string): string | undefined {
    const describe = (rest = ''): string => `${field.name} is ${showValue(field)}${rest}.`
    if ('holds' in rule) return rule.holds(field, situation) ? undefined : describe()
    if ('is' in rule) {
      const wanted = rule.is(field, situation)
      const isKnown = wanted instanceof Field ? exists(wanted) : wanted !== undefined
      if (!isKnown || showValue(field) === showValue(wanted)) return undefined
      return describe(`, but should be ${showValue(wanted)}`)
    }
    const subject = rule.sameFor(field, situation)
    if (subject === undefined) return undefined
    const [key, value] = [`${rule.expected} ${field.name} ${subject}`, showValue(field)]
    const first = this.#first.get(key) ?? { value, source }
    this.#first.set(key, first)
    return first.value === value ? undefined : describe(`, but was ${first.value} in ${first.source}`)
  }
}
