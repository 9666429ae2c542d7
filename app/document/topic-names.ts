/** The topic names that go with frames into the editor and Compare. Links never have them. */
import { decodeAs } from '../../codec/index.ts'
import type { KnownTopics } from '../workers/paste-types.ts'
import type { ByteDocument } from './byte-document.ts'
import type { DocumentSource } from './source.ts'

type Names = KnownTopics['names']

/** A document's frame for another page. Its edits count there too, unless its own page stores them. */
export const sourceWithNames = (document: ByteDocument): DocumentSource => ({
  ...document.source(),
  ...(document.isStored && { unedited: undefined }),
  topicNames: document.topics?.names,
})

/** What any of the frames knows of the ids that they hold. A cluster can have far more topics. */
export function collectTopicNames(frames: readonly (DocumentSource | undefined)[]): Names {
  const known = new Map(frames.flatMap((frame) => [...(frame?.topicNames ?? [])]))
  if (known.size === 0) return known
  const ids = new Set<unknown>()
  for (const { bytes, spec } of frames.filter((frame) => frame !== undefined)) {
    const layout = decodeAs(bytes, spec)
    for (let row = 0; row < layout.rowCount; row++) if (layout.shape(row).code === 'uuid') ids.add(layout.value(row))
  }
  return new Map([...known].filter(([id]) => ids.has(id)))
}

/** It is no edit, and no undo step. */
export function addTopicNames(document: ByteDocument, names: Names): void {
  const { topics = { names: new Map<string, string>(), partitionCounts: new Map<string, number>() } } = document
  const hasNew = [...names].some(([id, name]) => topics.names.get(id) !== name)
  if (hasNew) document.applySchemas({ ...topics, names: new Map([...topics.names, ...names]) })
}

const FORMAT_VERSION = 1

/** In a history entry and in a stored document. Its property names must not change; another version is ignored. */
export interface StoredTopicNames {
  readonly formatVersion: typeof FORMAT_VERSION
  readonly names: readonly (readonly [id: string, name: string])[]
}

/** The property to store; none without names. */
export const writeTopicNames = (names: Names | undefined): { readonly topicNames?: StoredTopicNames } =>
  names?.size ? { topicNames: { formatVersion: FORMAT_VERSION, names: [...names] } } : {}

export const readTopicNames = (stored: StoredTopicNames | undefined): Names =>
  new Map(stored?.formatVersion === FORMAT_VERSION ? stored.names : [])
