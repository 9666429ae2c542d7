/**
 * The user's own message schemas, which lie over Kafka's while they are in use. `codec/own/` compiles them. Whatever
 * remembers something by an API's key or name does so through `perCatalog`.
 */
import type { MessageSchema } from '../schema/types.ts'
import type { ApiInfo } from './apis.ts'

export interface OwnCatalog {
  /** The APIs that have a version from a file, by key. */
  readonly apis: readonly ApiInfo[]
  /** The same by key, and by each name in lower case. */
  readonly apisByName: ReadonlyMap<number | string, ApiInfo>
  /** Both messages of each of these APIs. */
  readonly messages: ReadonlyMap<string, MessageSchema>
  /** The names of the messages to which a file adds pairs of a name and a value. */
  readonly withConfigs: ReadonlySet<string>
  /** The rows that hold the value of a secret config in such a pair. It takes a `Tape`, which is of a higher layer. */
  findSecretValues(tape: object): number[]
}

let ownCatalog: OwnCatalog | undefined

/** Undefined while only Kafka's schemas are in use. */
export const getOwnCatalog = (): OwnCatalog | undefined => ownCatalog

export function setOwnCatalog(catalog: OwnCatalog | undefined): void {
  ownCatalog = catalog
}

/** Does synchronous work with another catalog. */
export function withCatalog<T>(catalog: OwnCatalog | undefined, work: () => T): T {
  const before = ownCatalog
  ownCatalog = catalog
  try {
    return work()
  } finally {
    ownCatalog = before
  }
}

/** Returns a function that gives the value for the catalog in use. It is made at the first call. */
export function perCatalog<T>(create: () => T): () => T {
  const values = new WeakMap<object, T>()
  return () => {
    const key = ownCatalog ?? values
    if (!values.has(key)) values.set(key, create())
    return values.get(key)!
  }
}
