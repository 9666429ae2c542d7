/** What each client shows of itself on the wire: APIs and versions, settings, and the errors that it gets. */
import { listClientSettings } from '../../catalog/client-settings.ts'
import { codecOf } from '../../records/compression/codecs.ts'
import { BatchCursor } from '../../records/batch-header.ts'
import { apiName } from '../../catalog/api-keys.ts'
import type { SeenFrame } from '../model/seen-frame.ts'
import { bodyOf } from '../../conversation/message-body.ts'
import type { Session, Software } from '../model/parties.ts'

export interface ClientProfile {
  readonly id: string
  readonly software: string | null
  readonly requests: readonly { readonly apiKey: number; readonly version: number; readonly count: number }[]
  /** All values seen, by the name of the Java client's config. */
  readonly settings: Readonly<Record<string, readonly string[]>>
  readonly errors: Readonly<Record<string, number>>
}

/** These name a client or vary by request, so comparing them says nothing. */
const IGNORED_CONFIGS = /\.id$|^allow\./

let settingsByApi: Map<string, (readonly [field: string, config: string])[]> | undefined

/** The top-level fields of a request that a config fills. */
function settingsOf(apiKey: number) {
  if (!settingsByApi) {
    settingsByApi = new Map()
    for (const { api, path, config } of listClientSettings()) {
      const [, initial, rest = ''] = /^body\.(\w)(\w*)$/.exec(path) ?? []
      // Admin clients send ListOffsets too, with an isolation level that is no config.
      if (initial === undefined || api === 'ListOffsets' || IGNORED_CONFIGS.test(config)) continue
      settingsByApi.set(api, [...(settingsByApi.get(api) ?? []), [initial.toLowerCase() + rest, config]])
    }
  }
  return settingsByApi.get(apiName(apiKey))
}

/** An empty name hides a value that only means "not set". */
const VALUE_NAMES: Readonly<Record<string, string>> = {
  'acks=-1': 'all',
  'isolation.level=0': 'read_uncommitted',
  'isolation.level=1': 'read_committed',
  'max.poll.interval.ms=-1': '',
}

/**
 * Decoding every request would be slow. Settings come from a client's first requests of each API version, then from a
 * sample. Programs with other settings can share a client id, so each connection's first request of an API is read too.
 */
const MAX_EXACT_REQUESTS = 32
const SAMPLE_EVERY = 257
const MAX_VALUES = 8

class Tally {
  /** By API key and version, in the upper and lower 16 bits. */
  readonly requests = new Map<number, number>()
  readonly settings = new Map<string, Set<string>>()
  readonly errors = new Map<string, number>()

  addSetting(name: string, value: string): void {
    const values = this.settings.get(name) ?? new Set()
    if (value !== '' && values.size < MAX_VALUES) this.settings.set(name, values.add(value))
  }
}

export class ClientProfiles {
  /** By client id, and by the software that a connection names. */
  readonly #tallies = new Map<string, Map<Software | undefined, Tally>>()
  /** By API: the connections whose settings were read. */
  readonly #readConnections = new Map<number, Set<number>>()
  readonly #batches = new BatchCursor()

  addRequest(frame: SeenFrame): void {
    const { list, index, apiKey, bytes, session, facts, details } = frame
    const tally = this.#tallyOf(session, facts.clientId)
    const key = (apiKey << 16) | (list.version(index) & 0xffff)
    const count = tally.requests.get(key) ?? 0
    tally.requests.set(key, count + 1)
    const [set] = details.recordSets
    if (set && this.#batches.open(bytes, set.start, set.end).next())
      tally.addSetting('compression.type', codecOf(this.#batches.attributes) ?? 'none')
    const fields = settingsOf(apiKey)
    if (!fields) return
    const isSampled = count < MAX_EXACT_REQUESTS || count % SAMPLE_EVERY === 0
    if (!this.#isFirstOnConnection(apiKey, session) && !isSampled) return
    const body = bodyOf<Record<string, number | string | null>>(frame)
    for (const [field, name] of fields) {
      const value = String(body[field] ?? '')
      tally.addSetting(name, VALUE_NAMES[`${name}=${value}`] ?? value)
    }
  }

  addError(session: Session, name: string): void {
    const { errors } = this.#tallyOf(session)
    errors.set(name, (errors.get(name) ?? 0) + 1)
  }

  /** One profile for each client id, with the software that it named first. */
  report(software: ReadonlyMap<string, Software>): ClientProfile[] {
    return [...this.#tallies].map(([id, tallies]) =>
      toProfile(id, labelSoftware(software.get(id)), [...tallies.values()]),
    )
  }

  /** One profile for each row of the table of clients: programs that share an id are told apart by their software. */
  reportBySoftware(software: ReadonlyMap<string, Software>): ClientProfile[] {
    return [...this.#tallies].flatMap(([id, tallies]) => {
      const byLabel = new Map<string | null, Tally[]>()
      for (const [own, tally] of tallies) {
        const label = labelSoftware(own ?? software.get(id))
        byLabel.set(label, [...(byLabel.get(label) ?? []), tally])
      }
      return [...byLabel].map(([label, alike]) => toProfile(id, label, alike))
    })
  }

  #isFirstOnConnection(apiKey: number, { connection }: Session): boolean {
    const read = this.#readConnections.get(apiKey) ?? new Set()
    if (read.has(connection.index)) return false
    this.#readConnections.set(apiKey, read.add(connection.index))
    return true
  }

  #tallyOf({ connection, software }: Session, id = connection.clientId ?? ''): Tally {
    let tallies = this.#tallies.get(id)
    if (!tallies) this.#tallies.set(id, (tallies = new Map<Software | undefined, Tally>()))
    let tally = tallies.get(software)
    if (!tally) tallies.set(software, (tally = new Tally()))
    return tally
  }
}

/** `librdkafka 2.0.2`; null for a client that names no software. */
export const labelSoftware = (software: Software | undefined): string | null =>
  software ? `${software.name} ${software.version}` : null

function toProfile(id: string, software: string | null, tallies: readonly Tally[]): ClientProfile {
  const sum = new Tally()
  for (const { requests, settings, errors } of tallies) {
    for (const [key, count] of requests) sum.requests.set(key, (sum.requests.get(key) ?? 0) + count)
    for (const [name, values] of settings) for (const value of values) sum.addSetting(name, value)
    for (const [name, count] of errors) sum.errors.set(name, (sum.errors.get(name) ?? 0) + count)
  }
  return {
    id,
    software,
    requests: [...sum.requests]
      .sort(([a], [b]) => a - b)
      .map(([key, count]) => ({ apiKey: key >> 16, version: (key << 16) >> 16, count })),
    settings: Object.fromEntries([...sum.settings].map(([name, values]) => [name, [...values].sort()])),
    errors: Object.fromEntries(sum.errors),
  }
}

export interface ClientTrait {
  readonly group: 'Client' | 'Setting' | 'Error' | 'API'
  readonly name: string
  readonly a?: string
  readonly b?: string
}

/** Differences first: other values, then what only one client has. */
export function compareClients(a: ClientProfile, b: ClientProfile): ClientTrait[] {
  const traits = new Map<string, ClientTrait>()
  for (const [side, { software, settings, errors, requests }] of [
    ['a', a],
    ['b', b],
  ] as const) {
    const add = (group: ClientTrait['group'], name: string, value: string): void => {
      const known = traits.get(name)
      traits.set(name, {
        ...known,
        group,
        name,
        [side]: known?.[side] === undefined ? value : `${known[side]}, ${value}`,
      })
    }
    if (software !== null) add('Client', 'software', software)
    for (const [name, values] of Object.entries(settings)) add('Setting', name, values.join(', '))
    for (const [name, count] of Object.entries(errors)) add('Error', name, `${count}×`)
    for (const { apiKey, version } of requests) add('API', apiName(apiKey, version), `v${version}`)
  }
  const rank = (trait: ClientTrait): number =>
    trait.a === trait.b ? 2 : trait.a === undefined || trait.b === undefined ? 1 : 0
  return [...traits.values()].sort((x, y) => rank(x) - rank(y) || y.group.localeCompare(x.group))
}
