/** The schemas of a command: those of its files, and those that it fetches as their ids occur. */
import {
  detectHeader,
  detectPrefix,
  formatSchemaProblem,
  loadSchemas,
  type RecordFrame,
  RecordReader,
  type SchemaFile,
  type Schemas,
} from '../../codec/index.ts'
import { EXIT } from '../command.ts'
import type { Io } from '../io.ts'
import type { Routes } from '../tap/page/page-server.ts'
import { type Registry, RegistryError } from './registry.ts'

/** After a failure, the registry is left alone for this long. A tap can run for days. */
const RETRY_MS = 60_000

export class SchemaSupply {
  readonly #files: Map<string, SchemaFile>
  readonly #requested = new Set<number | string>()
  readonly #reader = new RecordReader()
  #hasWarned = false
  #retryAt = 0

  constructor(
    files: readonly SchemaFile[],
    public schemas: Schemas,
    readonly registry: Registry | undefined,
    readonly io: Pick<Io, 'note'>,
  ) {
    this.#files = new Map(files.map((file) => [file.name, file]))
  }

  get isGiven(): boolean {
    return this.#files.size > 0 || this.registry !== undefined
  }

  /** A bad file among good ones does not stop a command, but shows in its exit status. */
  get status(): number {
    return this.schemas.problems.some(({ severity }) => severity === 'error') ? EXIT.broken : EXIT.decoded
  }

  /** How to supply missing schemas; undefined if the registry's failure has explained them. */
  get advice(): string | undefined {
    if (this.#hasWarned) return undefined
    return this.#files.size > 0
      ? 'Add their files to --schemas and to its ids.json.'
      : 'Pass --schemas FILE|DIR or --registry URL.'
  }

  /** Gives the page the schemas, so that it never calls the registry itself. */
  readonly routes: Routes = {
    'GET /live/schemas': (response) => {
      const body = { files: [...this.#files.values()], canGrow: this.registry !== undefined }
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(body))
    },
  }

  /** Fetches the schemas that the records of these frames name. Never rejects because of the registry. */
  async fetchFor(frames: readonly RecordFrame[]): Promise<Schemas> {
    if (!this.registry) return this.schemas
    for (const id of new Set(this.#listIds(frames)))
      if (!this.#requested.has(id) && !this.schemas.bound.has(`id:${id}`) && Date.now() >= this.#retryAt)
        await this.#fetch(this.registry, id)
    return this.schemas
  }

  *#listIds(frames: readonly RecordFrame[]): Generator<number | string> {
    for (const framing of this.#listFramings(frames))
      if (framing && framing.name !== 'glue' && framing.name !== 'avro-single-object') yield framing.id
  }

  *#listFramings(frames: readonly RecordFrame[]): Generator<ReturnType<typeof detectPrefix>> {
    for (const frame of frames) {
      if (frame.spec.format === 'reading:record-value') yield detectPrefix(frame.bytes, this.schemas)
      for (const { raw, batch } of this.#reader.read([frame]))
        for (const part of ['key', 'value'] as const)
          if (raw[part] && !batch.formats)
            yield detectHeader(raw.headers, part) ?? detectPrefix(raw[part], this.schemas)
    }
  }

  async #fetch(registry: Registry, id: number | string): Promise<void> {
    try {
      const files = await registry.fetchSchema(id)
      const { bound, problems } = await loadSchemas({ files })
      const schema = bound.get(`id:${id}`)
      if (!schema) throw new RegistryError(problems.map(formatSchemaProblem).join(' ').replace(/\.$/, ''), true)
      for (const file of files) this.#files.set(file.name, file)
      this.schemas = { ...this.schemas, bound: new Map(this.schemas.bound).set(`id:${id}`, schema) }
    } catch (error) {
      if (!(error instanceof RegistryError)) throw error
      if (error.isLocal) this.#requested.add(id)
      else this.#retryAt = Date.now() + RETRY_MS
      if (!this.#hasWarned)
        this.io.note(
          `The schema registry at ${registry.url} failed: ${error.message}. Keys and values without a schema are shown as bytes.`,
        )
      this.#hasWarned = true
    }
  }
}
