/** Fetches schemas and their references from Confluent's Schema Registry API, each once. */
import { MAX_SCHEMA_BYTES, MAX_SCHEMA_FILES, type SchemaFile } from '../../codec/index.ts'
import { toInteger } from '../arguments.ts'
import type { Io } from '../io.ts'
import { UsageError } from '../usage-error.ts'

const DEFAULT_TIMEOUT_MS = 5000
const MAX_REFERENCES = 500
/** Binary values can look like prefixes, each with another id. */
const MAX_NOT_FOUND = 200

export class RegistryError extends Error {
  constructor(
    reason: string,
    /** Whether only this schema is affected. */
    readonly isLocal = false,
  ) {
    super(reason)
  }
}

interface Reference {
  readonly subject: string
  readonly version: number
}

interface SchemaResponse {
  readonly schema: string
  readonly schemaType?: string
  readonly references?: readonly Reference[] | null
}

export class Registry {
  /** Without credentials. */
  readonly url: string
  readonly #headers: Record<string, string> = { accept: 'application/vnd.schemaregistry.v1+json, application/json' }
  readonly #timeoutMs: number
  readonly #cache = new Map<string, SchemaResponse>()
  #notFound = 0

  /** Throws UsageError. */
  constructor(text: string, env: Io['env']) {
    const url = URL.canParse(text) ? new URL(text) : undefined
    if (!url || !/^https?:$/.test(url.protocol))
      throw new UsageError('--registry needs a URL such as http://localhost:8081')
    if (url.username !== '' || url.password !== '')
      throw new UsageError(
        '--registry takes no credentials, because other users can see arguments. Set WIRESCOPE_REGISTRY_AUTH=user:password',
      )
    this.url = url.origin + url.pathname.replace(/\/+$/, '')
    const { WIRESCOPE_REGISTRY_AUTH: auth = '', WIRESCOPE_REGISTRY_TIMEOUT_MS: timeout = `${DEFAULT_TIMEOUT_MS}` } = env
    if (auth !== '') this.#headers.authorization = `Basic ${Buffer.from(auth).toString('base64')}`
    this.#timeoutMs = toInteger(timeout, 'WIRESCOPE_REGISTRY_TIMEOUT_MS', 1, 600_000)
  }

  /** The schema, then all that it refers to, as saved responses. Rejects with RegistryError. */
  async fetchSchema(id: number | string): Promise<SchemaFile[]> {
    const key = typeof id === 'number' ? 'id' : 'guid'
    const root = await this.#get(`schemas/${key}s/${id}`)
    const responses = new Map<string, SchemaResponse>([[`${key}-${id}`, { ...root, [key]: id }]])
    for (const { references } of responses.values())
      for (const { subject, version } of references ?? []) {
        const path = `subjects/${encodeURIComponent(subject)}/versions/${version}`
        if (responses.size > MAX_REFERENCES)
          throw new RegistryError(`schema ${id} has over ${MAX_REFERENCES} references`, true)
        const response = { ...(await this.#get(path)), subject, version, isReference: true }
        responses.set(`${subject}-v${version}`, response)
      }
    return [...responses].map(([name, response]) => ({ name: `registry/${name}.json`, text: JSON.stringify(response) }))
  }

  async #get(path: string): Promise<SchemaResponse> {
    const cached = this.#cache.get(path)
    if (cached) return cached
    if (this.#cache.size >= MAX_SCHEMA_FILES)
      throw new RegistryError(`the limit of ${MAX_SCHEMA_FILES} schemas is reached`)
    const body = await this.#request(path).catch((error: unknown) => {
      throw error instanceof RegistryError ? error : new RegistryError(this.#describe(error as Error))
    })
    if (!isSchemaResponse(body)) throw new RegistryError('the response is not a schema')
    const { schema, schemaType, references } = body
    this.#cache.set(path, { schema, schemaType, references })
    return this.#cache.get(path)!
  }

  async #request(path: string): Promise<unknown> {
    // Only the host that the user named is contacted.
    const options = {
      headers: this.#headers,
      redirect: 'manual',
      signal: AbortSignal.timeout(this.#timeoutMs),
    } as const
    const { ok, status, body } = await fetch(`${this.url}/${path}`, options)
    if (!ok || !body) {
      await body?.cancel()
      const advice =
        status === 401 || status === 403
          ? '; check WIRESCOPE_REGISTRY_AUTH=user:password'
          : status < 400
            ? '; redirects are not followed'
            : ''
      throw new RegistryError(
        `HTTP ${status} for /${path}${advice}`,
        status === 404 && ++this.#notFound < MAX_NOT_FOUND,
      )
    }
    const chunks: Uint8Array[] = []
    let length = 0
    for await (const chunk of body as unknown as AsyncIterable<Uint8Array>) {
      if ((length += chunk.length) > MAX_SCHEMA_BYTES) throw new RegistryError('a response exceeds the limit of 4 MiB')
      chunks.push(chunk)
    }
    return JSON.parse(Buffer.concat(chunks).toString())
  }

  #describe({ name, message, cause }: Error): string {
    if (name === 'TimeoutError' || name === 'AbortError') return `timed out after ${this.#timeoutMs} ms`
    if (name === 'SyntaxError') return 'the response is not JSON'
    const reason = cause as NodeJS.ErrnoException | undefined
    return reason?.code ?? reason?.message ?? message
  }
}

function isSchemaResponse(body: unknown): body is SchemaResponse {
  const { schema, references } = (body ?? {}) as Record<string, unknown>
  const list = references ?? []
  const isReference = (one: Partial<Reference> | null): boolean =>
    typeof one?.subject === 'string' && !/^\.*$|\p{Cs}/u.test(one.subject) && Number.isInteger(one.version)
  return typeof schema === 'string' && Array.isArray(list) && list.every(isReference)
}
