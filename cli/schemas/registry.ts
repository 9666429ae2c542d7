/** Fetches schemas and their references as Confluent's and Apicurio's deserializers do. */
import { type Framing, type SchemaFile, toRegistryTarget } from '../../codec/index.ts'
import type { Io } from '../process/io.ts'
import { RegistryError } from './registry-error.ts'
import { RegistryHttp } from './registry-http.ts'

const MAX_REFERENCES = 500

export interface SchemaRequest extends Pick<Framing, 'id' | 'isGlobalId'> {
  /** Such as `orders-value`; empty if the topic is unknown. */
  readonly subject: string
}

interface Reference {
  readonly name?: string
  readonly subject: string
  readonly version: number
}

interface RuleSet {
  readonly encodingRules: readonly { readonly type?: unknown; readonly disabled?: unknown }[]
}

/** A schema in the form of Confluent's responses. */
interface Fetched {
  readonly schema: string
  readonly schemaType?: string | undefined
  readonly references: readonly Reference[]
  readonly ruleSet?: RuleSet | undefined
  /** Why it may not be the one that the producer meant. */
  readonly doubt?: string | undefined
}

interface SchemaLookup {
  readonly root: Fetched
  readonly fetchReference: (reference: Reference) => Promise<Fetched>
}

/** Apicurio serves its own API and Confluent's side by side. Either URL leads to both. */
const APICURIO_API = /\/apis\/(?:ccompat|registry)\/v\d+$/

export class Registry {
  /** Without credentials. */
  readonly url: string
  readonly #http: RegistryHttp
  readonly #confluentUrl: string

  /** Throws UsageError. */
  constructor(text: string, env: Io['env']) {
    this.#http = new RegistryHttp(text, env)
    this.url = this.#http.url
    this.#confluentUrl = this.url.replace(/\/apis\/registry\/v\d+$/, '/apis/ccompat/v7')
  }

  /** The schema, then all that it refers to, as saved responses. Rejects with RegistryError. */
  async fetchSchema(request: SchemaRequest): Promise<SchemaFile[]> {
    const { id, isGlobalId = false, subject } = request
    const { root, fetchReference } = await (isGlobalId ? this.#fetchGlobal(id) : this.#fetchContent(id, subject))
    const isGuid = typeof id === 'string'
    const name = isGuid ? `guid-${id}` : isGlobalId ? `global-id-${id}` : `id-${id}${subject && `-${subject}`}`
    const targets = [toRegistryTarget(request, subject), toRegistryTarget(request, '*')]
    const responses = new Map<string, Fetched>([[name, { ...root, ...(isGuid ? { guid: id } : { targets }) }]])
    for (const { references } of responses.values())
      for (const reference of references) {
        const key = `${reference.subject}-v${reference.version}`
        if (responses.has(key)) continue
        if (responses.size > MAX_REFERENCES)
          throw new RegistryError(`schema ${id} has over ${MAX_REFERENCES} references`, 'schema')
        const response = { ...(await fetchReference(reference)), ...reference, isReference: true }
        responses.set(key, response)
      }
    return [...responses].map(([key, response]) => ({ name: `registry/${key}.json`, text: JSON.stringify(response) }))
  }

  /** An id is unique only within a context. The server finds the context by the subject. */
  async #fetchConfluent(id: number | string, subject: string): Promise<SchemaLookup> {
    const fetchReference = async ({ subject: name, version }: Reference): Promise<Fetched> => {
      const path = `subjects/${encodeURIComponent(name)}/versions/${version}`
      // Old records keep the ids of schemas whose references are soft-deleted.
      return (await orMissing(this.#getSchema(path, () => name))) ?? this.#getSchema(`${path}?deleted=true`, () => name)
    }
    if (typeof id === 'string') return { root: await this.#getSchema(`schemas/guids/${id}`), fetchReference }
    const path = `schemas/ids/${id}`
    // A subject can be named after the record instead, and some servers then find nothing.
    const query = `?subject=${encodeURIComponent(subject)}`
    const findSubject = (): Promise<unknown> => this.#findSubject(`${path}/versions${query}`)
    const found = subject && (await orMissing(this.#getSchema(path + query, findSubject)))
    if (found) return { root: found, fetchReference }
    const root = await this.#getSchema(path)
    const doubt = (await this.#hasContexts())
      ? `the registry has several contexts, and no subject says which of them schema id ${id} is in`
      : undefined
    return { root: { ...root, doubt }, fetchReference }
  }

  async #hasContexts(): Promise<boolean> {
    if (this.url.includes('/contexts/')) return false
    const contexts = await this.#http.getJson(this.#confluentUrl, 'contexts').catch(() => undefined)
    return Array.isArray(contexts) && contexts.length > 1
  }

  /** Older servers do not say with the schema in which context they found its id. */
  async #findSubject(versionsPath: string): Promise<unknown> {
    if (!(await this.#hasContexts())) return undefined
    const versions = await this.#http.getJson(this.#confluentUrl, versionsPath).catch(() => undefined)
    return (versions as (Partial<Reference> | null)[] | null | undefined)?.[0]?.subject
  }

  async #getSchema(path: string, findSubject?: () => unknown): Promise<Fetched> {
    const body = ((await this.#http.getJson(this.#confluentUrl, path)) ?? {}) as Record<string, unknown>
    const { schema, schemaType, subject } = body
    const references = body.references ?? []
    if (typeof schema !== 'string' || !Array.isArray(references) || !references.every(isReference))
      throw new RegistryError('the response is not a schema', 'temporary')
    // A reference without a context is in that of its parent.
    const contextOf = (name: unknown): string | undefined => /^:\.[^:]+:/.exec(String(name))?.[0]
    const context = references.length === 0 ? '' : (contextOf(subject) ?? contextOf(await findSubject?.()) ?? '')
    return {
      schema,
      schemaType: typeof schemaType === 'string' ? schemaType : undefined,
      ruleSet: reduceRules(body.ruleSet),
      references: references.map(({ name, subject: own, version }) => ({
        name,
        subject: own.startsWith(':.') ? own : context + own,
        version,
      })),
    }
  }

  /** Confluent's API on Apicurio leaves out the group of a reference, so Apicurio's own is used where it can be. */
  async #fetchContent(id: number | string, subject: string): Promise<SchemaLookup> {
    if (typeof id === 'string') return this.#fetchConfluent(id, subject)
    const path = `ids/contentIds/${id}`
    if (this.url !== this.#confluentUrl) return (await this.#fetchApicurio(path)) ?? this.#fetchConfluent(id, subject)
    const compatible = await this.#fetchConfluent(id, subject)
    if (compatible.root.references.length === 0) return compatible
    // In the legacy id mode, the content with this id is another schema. A proxy may allow only the API that the user named.
    const own = await this.#fetchApicurio(path).catch(() => undefined)
    return own && listReferenceNames(own) === listReferenceNames(compatible)
      ? { ...own, root: { ...compatible.root, references: own.root.references } }
      : compatible
  }

  /** Undefined if the registry is not Apicurio, or does not have the id. */
  async #fetchApicurio(path: string): Promise<SchemaLookup | undefined> {
    for (const api of APICURIO_API.test(this.url) ? (['v3', 'v2'] as const) : []) {
      const base = this.url.replace(APICURIO_API, `/apis/registry/${api}`)
      const root = await orMissing(this.#getArtifact(base, path, ''))
      const fetchReference = ({ subject }: Reference): Promise<Fetched> =>
        this.#getArtifact(base, subject, api === 'v3' ? '/content' : '')
      if (root) return { root, fetchReference }
    }
    return undefined
  }

  /** Confluent's API on Apicurio takes content ids, unless its legacy id mode is on. */
  async #fetchGlobal(id: number | string): Promise<SchemaLookup> {
    const own = await this.#fetchApicurio(`ids/globalIds/${id}`)
    if (own) return own
    const source = await this.#fetchConfluent(id, '')
    const doubt = `${id} is an Apicurio global id, but the registry may have taken it for a content id`
    return { ...source, root: { ...source.root, doubt } }
  }

  /** Apicurio's own API gives the bare schema. The path of a reference serves as its subject. */
  async #getArtifact(base: string, path: string, contentPath: string): Promise<Fetched> {
    const schema = await this.#http.getText(base, path + contentPath)
    const listed = (await orMissing(this.#http.getJson(base, `${path}/references`))) ?? []
    if (!Array.isArray(listed)) throw new RegistryError('the response is not a list of references', 'temporary')
    const references = (listed as (Record<string, unknown> | null)[]).map((one) => {
      const parts = [one?.groupId ?? 'default', one?.artifactId, one?.version]
      if (!parts.every(isPathSegment)) throw new RegistryError('a reference lacks its artifact or version', 'schema')
      const [group, artifact, version] = parts.map(encodeURIComponent)
      return {
        name: String(one?.name),
        subject: `groups/${group!}/artifacts/${artifact!}/versions/${version!}`,
        version: 1,
      }
    })
    const isJsonSchema = /"(?:\$schema|\$ref|properties)"\s*:/.test(schema) && !/"fields"\s*:\s*\[\s*\{/.test(schema)
    return { schema, schemaType: !/^\s*["[{]/.test(schema) ? 'PROTOBUF' : isJsonSchema ? 'JSON' : 'AVRO', references }
  }
}

/** The parameters of a rule can hold a key's secret, and fetched schemas reach the page and its links. */
function reduceRules(ruleSet: unknown): RuleSet | undefined {
  const rules = (ruleSet as { encodingRules?: unknown } | null | undefined)?.encodingRules
  if (!Array.isArray(rules)) return undefined
  const all = rules as (Record<string, unknown> | null)[]
  return { encodingRules: all.map((rule) => ({ type: rule?.type, disabled: rule?.disabled })) }
}

const listReferenceNames = ({ root }: SchemaLookup): string =>
  root.references
    .map(({ name }) => name ?? '')
    .sort()
    .join()

const orMissing = <T>(response: Promise<T>): Promise<T | undefined> =>
  response.catch((error: unknown) => {
    if (error instanceof RegistryError && error.status === 404) return undefined
    throw error
  })

const isPathSegment = (text: unknown): text is string => typeof text === 'string' && !/^\.*$|\p{Cs}/u.test(text)

const isReference = (one: Partial<Reference> | null): one is Reference =>
  isPathSegment(one?.subject) && Number.isInteger(one.version)
