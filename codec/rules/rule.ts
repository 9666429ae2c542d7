/** What a rule of Kafka's request validation consists of, and the conditions that many rules share. */
import type { Layout } from '../layout/layout.ts'
import type { Value } from '../schema/types.ts'
import type { Field } from './field.ts'

/** Whether a key has occurred before in the same struct, among the fields that one rule has checked. */
type IsRepeated = (scope: Field, key: unknown) => boolean

/** `decompressed` are the layouts of the request's compressed batches, as far as they are open. */
export type Condition = (field: Field, isRepeated: IsRepeated, decompressed: readonly Layout[]) => boolean

export interface RuleText {
  /** The `code` in JSON output. Related rules share one. */
  readonly code: string
  /** An error's name, or that the broker closes the connection or never responds. Undefined if that depends on the cluster. */
  readonly reaction: Uppercase<string> | 'closed' | 'silent' | undefined
  /** The error that comes first in some states, such as when the group does not exist. */
  readonly otherError?: Uppercase<string>
  /** The releases that react so, if not all do: `4.0 and later`. */
  readonly releases?: string
  /** The setting that the reaction depends on, with its default: `message.max.bytes is 1,048,588`. The request stays valid. */
  readonly setting?: string
  /** Short enough for the page's bar. `$` is the field's name. */
  readonly sentence: string
  /** Replaces the sentence in a violation, if it can say more about this field. */
  readonly explain?: (field: Field) => string
  /** The right value, if it is obvious. */
  readonly fix?: (field: Field) => Value | undefined
}

export interface BrokerRule extends RuleText {
  /** An API and a path in its request, where `[]` means each element: `Produce.TopicData[].Name`. */
  readonly fields: readonly string[]
  /** As in Kafka's schemas: `3+`, `0-5`. By default, all versions that have the field. */
  readonly versions?: string
  readonly isBroken: Condition
}

/** `Topic.validate`. */
const TOPIC_NAME = /^(?!\.\.?$)[a-zA-Z0-9._-]{1,249}$/

export const TOPIC_NAME_SENTENCE =
  'A topic name has 1 to 249 letters, digits, dots, hyphens or underscores, and is not "." or "..".'

export const isIllegalTopic = ({ value }: Field): boolean => typeof value === 'string' && !TOPIC_NAME.test(value)

export const isNull = ({ value }: Field): boolean => value === null
export const isEmpty = ({ value }: Field): boolean => value === ''
export const hasNoElements = ({ value }: Field): boolean => value === 0
export const isNegative = ({ number }: Field): boolean => number < 0
/** Null, or not in this version. */
export const isUnset = ({ value }: Field): boolean => value === null || value === undefined

export const isNotIn =
  (...allowed: readonly unknown[]) =>
  ({ value }: Field): boolean =>
    !allowed.includes(value)

/** Whether an element of an array of scalars occurs in it more than once. */
export const isRepeatedElement = (element: Field, isRepeated: IsRepeated): boolean =>
  isRepeated(element.parent, element.value)

/** Whether the field that identifies an element of an array of structs has the same value in another element. */
export const isRepeatedKey = (field: Field, isRepeated: IsRepeated): boolean =>
  field.value !== null && isRepeated(field.parent.parent, field.value)

/** The same path in several APIs. */
export const inApis = (apis: string, ...paths: readonly string[]): string[] =>
  apis.split(' ').flatMap((api) => paths.map((path) => `${api}.${path}`))
