/** The schemas of a command: those of its files, and those that it fetches as their ids occur. */
import {
  combineSchemas,
  countSkippedFiles,
  detectHeader,
  detectPrefix,
  formatSchemaProblem,
  type Framing,
  loadSchemas,
  type RecordFrame,
  type RecordReader,
  type SchemaFile,
  type Schemas,
  subjectOf,
  type TopicIndex,
  toRegistryTarget,
  visibleText,
} from '../../codec/index.ts'
import { EXIT } from '../process/command.ts'
import type { Io } from '../process/io.ts'
import type { Routes } from '../server/page-server.ts'
import { RegistryError } from './registry-error.ts'
import type { Registry, SchemaRequest } from './registry.ts'

/** After a failure, the registry is left alone for this long. A tap can run for days. */
const RETRY_MS = 60_000
/** Temporary failures in a row that mean the registry is down. */
const MAX_FAILURES = 5
/** Binary values can look like prefixes, each with another id. */
const MAX_REFUSED = 200
const MAX_NOTES = 20

export class SchemaSupply {
  readonly #files: Map<string, SchemaFile>
  /** When a target that failed can be requested again. */
  readonly #failed = new Map<string, number>()
  #reader: RecordReader | undefined
  readonly #noted = new Set<string>()
  #hasWarned = false
  #failuresInRow = 0
  #retryAt = 0

  constructor(
    files: readonly SchemaFile[],
    public schemas: Schemas,
    readonly registry: Registry | undefined,
    readonly io: Pick<Io, 'note'>,
    /** The message schemas in use, which the page needs too. */
    private readonly messageFiles: readonly SchemaFile[] = [],
  ) {
    this.#files = new Map(files.map((file) => [file.name, file]))
  }

  get isGiven(): boolean {
    return this.#files.size > 0 || this.registry !== undefined
  }

  /** Whether `routes` has anything for the page. */
  get canLend(): boolean {
    return this.isGiven || this.messageFiles.length > 0
  }

  /** A bad file among good ones does not stop a command, but shows in its exit status. */
  get status(): number {
    return this.schemas.problems.some(({ severity }) => severity === 'error') ? EXIT.broken : EXIT.decoded
  }

  /** For `noteCoverage`. */
  get caveats(): ReturnType<typeof countSkippedFiles> {
    return countSkippedFiles(this.schemas)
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
      const body = { files: [...this.messageFiles, ...this.#files.values()], canGrow: this.registry !== undefined }
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(body))
    },
  }

  /** Fetches the schemas that the records of these frames name. Never rejects because of the registry. */
  async fetchFor(frames: readonly RecordFrame[], topics: TopicIndex): Promise<Schemas> {
    if (!this.registry) return this.schemas
    this.#reader ??= new (await import('./record-reader.ts')).RecordReader()
    for (const [target, request] of this.#listRequests(this.#reader, frames, topics)) {
      const { bound } = this.schemas
      const isDue = Date.now() >= Math.max(this.#retryAt, this.#failed.get(target) ?? 0)
      if (isDue && !bound.has(target) && !bound.has(`id:${request.id}`))
        await this.#fetch(this.registry, target, request)
    }
    return this.schemas
  }

  #listRequests(reader: RecordReader, frames: readonly RecordFrame[], topics: TopicIndex): Map<string, SchemaRequest> {
    const requests = new Map<string, SchemaRequest>()
    const add = (framing: Framing | undefined, subject: string): void => {
      if (framing && framing.name !== 'glue' && framing.name !== 'avro-single-object')
        requests.set(toRegistryTarget(framing, subject), { id: framing.id, isGlobalId: framing.isGlobalId, subject })
    }
    for (const frame of frames) {
      if (frame.spec.format === 'reading:record-value' && !frame.printed)
        add(detectPrefix(frame.bytes, this.schemas), subjectOf(frame.spec.topic, 'value'))
      for (const { raw, batch } of reader.read([frame])) {
        const topic = batch.topic ?? topics.names.get(batch.topicId ?? '')
        for (const part of ['key', 'value'] as const)
          if (raw[part] && !batch.formats)
            add(detectHeader(raw.headers, part) ?? detectPrefix(raw[part], this.schemas), subjectOf(topic, part))
      }
    }
    return requests
  }

  async #fetch(registry: Registry, target: string, request: SchemaRequest): Promise<void> {
    try {
      const files = await registry.fetchSchema(request)
      const { bound, problems } = await loadSchemas({ files })
      const schema = bound.get(target)
      if (!schema) throw new RegistryError(problems.map(formatSchemaProblem).join(' ').replace(/\.$/, ''), 'schema')
      for (const file of files) this.#files.set(file.name, file)
      for (const problem of problems) this.#noteOnce(problem.message, formatSchemaProblem(problem))
      const any = toRegistryTarget(request, '*')
      const known = [this.schemas.bound.get(any) ?? schema, schema]
      const added = new Map(this.schemas.bound).set(any, combineSchemas(known, `schema id ${request.id}`))
      this.schemas = { ...this.schemas, bound: added.set(target, schema) }
      this.#failuresInRow = 0
    } catch (error) {
      if (!(error instanceof RegistryError)) throw error
      this.#fail(registry, target, error)
    }
  }

  #fail({ url }: Registry, target: string, { scope, status, message }: RegistryError): void {
    const later = Date.now() + RETRY_MS
    this.#failed.set(target, scope === 'schema' ? Infinity : later)
    this.#failuresInRow = scope === 'temporary' ? this.#failuresInRow + 1 : 0
    this.#hasWarned = true
    this.#noteOnce(
      `${scope} ${status ?? ''}`,
      `The schema registry at ${url} failed: ${visibleText(message)}. Keys and values without a schema are shown as bytes.`,
    )
    const isTooMany = this.#failuresInRow >= MAX_FAILURES || this.#failed.size >= MAX_REFUSED
    if (scope === 'registry' || isTooMany) this.#retryAt = later
    if (isTooMany) this.#noteOnce('pause', 'After repeated failures, the registry is not asked for a minute.')
  }

  #noteOnce(kind: string, text: string): void {
    if (this.#noted.has(kind) || this.#noted.size >= MAX_NOTES) return
    this.#noted.add(kind)
    this.io.note(text)
  }
}
