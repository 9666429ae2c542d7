/** Descriptions of fields, of the other parts of a layout, and of APIs. */
import type { FieldSchema, MessageSchema } from '../schema/types.ts'
import { getApi } from './apis.ts'
import type * as Generated from './generated/words.ts'
import { getKafkaMessage, hasMessage } from './message-schemas.ts'
import { getOwnCatalog } from './own-catalog.ts'

/** The description of an API. */
export interface ApiDescription {
  /** One line: what it does and who sends it. */
  readonly summary?: string
  readonly about?: string
  /** The first Kafka release with it, if this is certain: `0.8.0`. */
  readonly since?: string
  /** The Kafka Improvement Proposal that added it, if there was one: 714. */
  readonly kip?: number
}

/** Every description. */
export interface Descriptions {
  /** The description of a field. `path` holds the schema's names from the message down: `['Topics', 'Name']`. */
  field(message: string, path: readonly string[]): string | undefined
  /** The description of a part of the layout that is not a schema field: `frame.size`, `batch.crc`. */
  node(key: string): string | undefined
  /** The description of an API, by its key or name. */
  api(apiKey: number | string): ApiDescription
}

class CatalogDescriptions implements Descriptions {
  readonly #sentences: readonly string[]
  /** For each message, the numbers of its fields' sentences, in the order of its file. */
  readonly #numbers: ReadonlyMap<string, string>
  readonly #fields = new Map<string, ReadonlyMap<FieldSchema, string>>()

  constructor(private readonly generated: typeof Generated) {
    this.#sentences = generated.SENTENCES.split('\n')
    this.#numbers = new Map(
      generated.FIELDS.split('\n').map((line) => {
        const space = line.indexOf(' ')
        return [line.slice(0, space), line.slice(space + 1)]
      }),
    )
  }

  field(message: string, path: readonly string[]): string | undefined {
    const own = getOwnCatalog()?.messages.get(message)
    const { about, isOwn } = (own && findField(own, path)) ?? {}
    // A draft under another name is not the message that Kafka's descriptions are about.
    const isOfDraft = isOwn && own?.draftName !== undefined
    if (about !== undefined || isOfDraft || !hasMessage(message)) return about
    const schema = getKafkaMessage(message)
    const field = findField(schema, path)
    return field && this.#sentencesOf(schema).get(field)
  }

  node(key: string): string | undefined {
    return Object.hasOwn(this.generated.NODES, key) ? this.generated.NODES[key] : undefined
  }

  api(apiKey: number | string): ApiDescription {
    const api = getApi(apiKey)
    return (api && api.name !== api.draft?.name && this.generated.API_WORDS[api.apiKey]) || {}
  }

  #sentencesOf(schema: MessageSchema): ReadonlyMap<FieldSchema, string> {
    let sentences = this.#fields.get(schema.name)
    if (!sentences) {
      const numbers = (this.#numbers.get(schema.name) ?? '').split(',')
      const entries = allFields(schema.fields)
        .concat(schema.commonStructs.flatMap((struct) => allFields(struct.fields)))
        .flatMap((field, i) => {
          const number = numbers[i]
          return number ? [[field, this.#sentences[parseInt(number, 36)] ?? ''] as const] : []
        })
      this.#fields.set(schema.name, (sentences = new Map(entries)))
    }
    return sentences
  }
}

let descriptions: Descriptions | undefined

/** Loads the descriptions: 120 kB of text that decoding and editing do not need. */
export async function loadDescriptions(): Promise<Descriptions> {
  const generated = await import('./generated/words.ts')
  return (descriptions ??= new CatalogDescriptions(generated))
}

/** All fields in the order of the generator: each field is followed by its own fields. */
const allFields = (fields: readonly FieldSchema[]): FieldSchema[] =>
  fields.flatMap((field) => [field, ...allFields(field.fields ?? [])])

function findField(schema: MessageSchema, path: readonly string[]): FieldSchema | undefined {
  let fields: readonly FieldSchema[] | undefined = schema.fields
  let field: FieldSchema | undefined
  for (const name of path) {
    field = fields?.find((candidate) => candidate.name === name)
    if (!field) return undefined
    const type: string = field.type.replaceAll('[]', '')
    fields = field.fields ?? schema.commonStructs.find((struct) => struct.name === type)?.fields
  }
  return field
}
