/** Schemas in a link: `&schemas=` at the end of the fragment, then their JSON in the versioned format of edited bytes. */
import { messageOfShape, utf8Encode } from '../../codec/index.ts'
import { listSchemaUses, schemaStore, type WithLayouts } from './schema-store.ts'
import { encodeFragment, SCHEMA_MARK } from './link-fragment.ts'

export interface LinkedSchemas {
  readonly files: readonly string[]
  /** Null if they are too large for a link. */
  readonly fragment: string | null
}

/**
 * Collects the schemas for a link: only those that these documents use, so that the user's other schemas stay private.
 */
export function linkSchemas(states: readonly WithLayouts[]): LinkedSchemas {
  const { sources } = schemaStore.getState()
  const uses = states.flatMap(listSchemaUses).filter(({ files }) => files.length > 0)
  const names = new Set(uses.flatMap(({ files }) => files.map((name) => name.replace(/#\d+$/, ''))))
  const ofMessages = states.flatMap(({ layout }) =>
    layout.tape.shapes.flatMap((shape) => messageOfShape(shape)?.schema.own?.files ?? []),
  )
  const files = [...sources.files.filter(({ name }) => names.has(name)), ...new Set(ofMessages)]
  for (const { name } of ofMessages) names.add(name)
  const chosen = uses.filter(({ isChosen }) => isChosen)
  const bindings = new Map(
    chosen.map(({ target, files: [file], message, isGuess }) => [target, { target, file, message, isGuess }]),
  )
  const json = JSON.stringify({ files, bindings: [...bindings.values()] })
  return { files: [...names], fragment: files.length === 0 ? '' : encodeFragment({ request: utf8Encode(json) }) }
}

export function withSchemas(href: string, { fragment }: LinkedSchemas): string {
  return fragment ? `${href}${href.includes('#') ? '' : '#'}${SCHEMA_MARK}${fragment}` : href
}
