/** GET requests to a schema registry: authentication, limits, a short retry, and each response only once. */
import { setTimeout as sleep } from 'node:timers/promises'
import { MAX_SCHEMA_BYTES, MAX_SCHEMA_FILES } from '../../codec/index.ts'
import { toInteger } from '../process/arguments.ts'
import type { Io } from '../process/io.ts'
import { UsageError } from '../process/command.ts'
import { RegistryError } from './registry-error.ts'

const DEFAULT_TIMEOUT_MS = 5000
/** Confluent's client also retries three times. */
const RETRY_DELAYS_MS = [100, 200, 400]
const MAX_RETRY_AFTER_MS = 2000

const isRetriable = (status: number): boolean => status === 408 || status === 429 || status >= 500

/** A server can close an idle connection just as it is used again. */
const isReset = ({ cause }: Error): boolean =>
  ['ECONNRESET', 'UND_ERR_SOCKET'].includes((cause as NodeJS.ErrnoException | undefined)?.code ?? '')

export class RegistryHttp {
  /** Without credentials. */
  readonly url: string
  readonly #headers: Record<string, string> = {
    accept: 'application/vnd.schemaregistry.v1+json, application/json, */*;q=0.5',
  }
  readonly #timeoutMs: number
  readonly #cache = new Map<string, string | RegistryError>()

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
    const { WIRESCOPE_REGISTRY_TIMEOUT_MS: timeout = `${DEFAULT_TIMEOUT_MS}` } = env
    const authorization = readAuthorization(env)
    if (authorization !== undefined) this.#headers.authorization = authorization
    this.#timeoutMs = toInteger(timeout, 'WIRESCOPE_REGISTRY_TIMEOUT_MS', 1, 600_000)
  }

  /** `base` is the URL of an API of this registry. Rejects with RegistryError. */
  async getJson(base: string, path: string): Promise<unknown> {
    const text = await this.getText(base, path)
    try {
      return JSON.parse(text)
    } catch {
      this.#cache.delete(`${base}/${path}`)
      throw new RegistryError('the response is not JSON', 'temporary')
    }
  }

  async getText(base: string, path: string): Promise<string> {
    const url = `${base}/${path}`
    if (!this.#cache.has(url) && this.#cache.size >= MAX_SCHEMA_FILES)
      throw new RegistryError(`the limit of ${MAX_SCHEMA_FILES} schemas is reached`, 'registry')
    const result =
      this.#cache.get(url) ??
      (await this.#request(url, path).catch((error: unknown) =>
        error instanceof RegistryError ? error : new RegistryError(this.#describe(error as Error), 'registry'),
      ))
    if (typeof result === 'string' || result.scope === 'schema') this.#cache.set(url, result)
    if (typeof result !== 'string') throw result
    return result
  }

  async #request(url: string, path: string, retries = 0): Promise<string> {
    // Only the host that the user named is contacted.
    const options = {
      headers: this.#headers,
      redirect: 'manual',
      signal: AbortSignal.timeout(this.#timeoutMs),
    } as const
    const response = await fetch(url, options).catch((error: unknown) => {
      if (retries > 0 || !isReset(error as Error)) throw error
    })
    if (!response) return this.#request(url, path, retries + 1)
    const { ok, status, headers, body } = response
    if (ok && body) return readBody(body)
    await body?.cancel()
    const delay = isRetriable(status) ? RETRY_DELAYS_MS[retries] : undefined
    if (delay === undefined) {
      const scheme = this.#headers.authorization ?? headers.get('www-authenticate') ?? ''
      throw toStatusError(status, path, /^Bearer\b/i.test(scheme))
    }
    await sleep(Math.max(delay, Math.min(MAX_RETRY_AFTER_MS, 1000 * Number(headers.get('retry-after')) || 0)))
    return this.#request(url, path, retries + 1)
  }

  #describe(error: Error): string {
    const { name, message, cause } = error
    if (isReset(error)) return 'it closed the connection'
    if (name === 'TimeoutError' || name === 'AbortError') return `timed out after ${this.#timeoutMs} ms`
    const reason = cause as NodeJS.ErrnoException | undefined
    const code = reason?.code ?? reason?.message ?? message
    return /SELF_SIGNED_CERT|UNABLE_TO_(?:GET_ISSUER|VERIFY_LEAF)|CERT_UNTRUSTED/.test(code)
      ? `its certificate is not trusted (${code}); for a private CA, set NODE_EXTRA_CA_CERTS to its PEM file`
      : code
  }
}

/** The value of the Authorization header. Throws UsageError, whose message never has the secret. */
function readAuthorization({
  WIRESCOPE_REGISTRY_AUTH: auth = '',
  WIRESCOPE_REGISTRY_TOKEN: given = '',
}: Io['env']): string | undefined {
  const token = given.trim().replace(/^Bearer +/i, '')
  if (token === '') return auth === '' ? undefined : `Basic ${Buffer.from(auth).toString('base64')}`
  if (auth !== '') throw new UsageError('set WIRESCOPE_REGISTRY_AUTH or WIRESCOPE_REGISTRY_TOKEN, not both')
  // fetch would quote an invalid value in its error.
  if (/[^!-~]/.test(token))
    throw new UsageError('WIRESCOPE_REGISTRY_TOKEN has a space, a line break or a character outside ASCII')
  return `Bearer ${token}`
}

function toStatusError(status: number, path: string, usesToken: boolean): RegistryError {
  const credentials = usesToken
    ? 'the bearer token in WIRESCOPE_REGISTRY_TOKEN'
    : 'WIRESCOPE_REGISTRY_AUTH=user:password'
  const advice =
    status === 401 || status === 403
      ? `; check ${credentials}`
      : status >= 300 && status < 400
        ? '; redirects are not followed'
        : ''
  // Permissions are given by subject, so a 403 says nothing about the others.
  const scope = isRetriable(status) ? 'temporary' : status === 401 || status < 400 ? 'registry' : 'schema'
  return new RegistryError(`HTTP ${status} for /${path}${advice}`, scope, status)
}

async function readBody(body: AsyncIterable<Uint8Array>): Promise<string> {
  const chunks: Uint8Array[] = []
  let length = 0
  for await (const chunk of body) {
    if ((length += chunk.length) > MAX_SCHEMA_BYTES)
      throw new RegistryError('a response exceeds the limit of 4 MiB', 'schema')
    chunks.push(chunk)
  }
  return Buffer.concat(chunks).toString()
}
