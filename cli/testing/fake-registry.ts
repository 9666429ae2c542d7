/**
 * Schema registries for tests. They look ids up as Confluent's `AbstractSchemaRegistry` and Apicurio's `IdsResourceImpl` and
 * `SchemasResourceImpl` do.
 */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'

/** A status, or the body of a 200. Status 0 closes the connection. */
export type Respond = (path: string, query: URLSearchParams) => number | string | object

export async function listen(respond: Respond): Promise<{ url: string; requests: string[]; close: () => void }> {
  const requests: string[] = []
  const server = createServer(({ url = '' }, response) => {
    requests.push(url)
    const { pathname, searchParams } = new URL(url, 'http://localhost')
    const result = respond(pathname, searchParams)
    if (result === 0) response.destroy()
    else if (typeof result === 'number') response.writeHead(result).end()
    else response.end(typeof result === 'string' ? result : JSON.stringify(result))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const close = (): void => server.close().closeAllConnections()
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests, close }
}

export interface Version {
  readonly id: number
  /** With its context, as in `:.prod:orders-value`. */
  readonly subject: string
  readonly version?: number
  readonly schema: string
  readonly schemaType?: string
  readonly references?: readonly { name: string; subject: string; version: number }[]
  readonly isDeleted?: boolean
}

const contextOf = (subject: string): string => /^:(\.[^:]*):/.exec(subject)?.[1] ?? '.'

export const confluent =
  (versions: readonly Version[]): Respond =>
  (path, query) => {
    if (path === '/contexts') return [...new Set(['.', ...versions.map(({ subject }) => contextOf(subject))])]
    const [, name, number] = /^\/subjects\/(.+)\/versions\/(\d+)$/.exec(path) ?? []
    if (name !== undefined) {
      const found = versions.find(
        ({ subject, version = 1 }) => subject === decodeURIComponent(name) && version === Number(number),
      )
      return found && (found.isDeleted !== true || query.get('deleted') === 'true') ? found : 404
    }
    const withId = versions.filter(({ id }) => path.replace(/\/versions$/, '') === `/schemas/ids/${id}`)
    const requested = query.get('subject') ?? ''
    // The subject itself, then the same subject in another context, then the id alone in the default context.
    const found =
      withId.find(({ subject }) => subject === requested) ??
      withId.find(({ subject }) => subject === `:${contextOf(subject)}:${requested}`) ??
      withId.find(({ subject }) => contextOf(subject) === '.')
    if (found && path.endsWith('/versions')) return [{ subject: found.subject, version: found.version ?? 1 }]
    return found ? { ...found, id: undefined, subject: requested === '' ? undefined : found.subject } : 404
  }

export interface Artifact {
  readonly globalId: number
  readonly contentId: number
  readonly artifactId: string
  readonly content: string
  readonly references?: readonly { name: string; groupId: null; artifactId: string; version: string }[]
}

/** Each artifact has the version `1.0`, in the default group. */
export const apicurio =
  (api: 'v2' | 'v3', artifacts: readonly Artifact[]): Respond =>
  (path) => {
    for (const { globalId, contentId, artifactId, content, references = [] } of artifacts) {
      const byId = `/apis/registry/${api}/ids/globalIds/${globalId}`
      const byName = `/apis/registry/${api}/groups/default/artifacts/${artifactId}/versions/1.0`
      if (path === byId || path === (api === 'v3' ? `${byName}/content` : byName)) return content
      if (path === `${byId}/references` || path === `${byName}/references`) return references
      if (path === `/apis/ccompat/v7/schemas/ids/${contentId}`) return { schema: content }
    }
    return 404
  }
