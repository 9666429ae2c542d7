/**
 * Decides which of the user's message schemas are in use. For each API, the first of these wins:
 *
 *     set aside for this document -> kept with this document -> edited in the Schema view -> of the CLI -> added
 */
import type { MessageCompiler, SchemaFile } from '../../../codec/index.ts'

/** Its property names must not change. */
export interface StoredFile extends SchemaFile {
  /** Whether the user has gone back to Kafka's schema. The file stays, so that it can be used again. */
  readonly isOff?: true | undefined
}

export interface Layers {
  /** The newest first. */
  readonly stored: readonly StoredFile[]
  readonly ofCli: readonly SchemaFile[]
  /** Those of the document's link or record. They hide all others of their APIs. */
  readonly kept: readonly SchemaFile[]
  /** The keys of the APIs whose frames in this document fit only Kafka's schema. */
  readonly setAside: readonly number[]
}

const EDITED = '.edited.json'

export const nameEdit = (message: string): string => `${message}${EDITED}`
export const isEdit = ({ name }: SchemaFile): boolean => name.endsWith(EDITED)

export const isSameFile = (a: SchemaFile, b: SchemaFile): boolean => a.name === b.name && a.text === b.text

/** Puts files before the stored ones. One that has such a name and another text moves to a folder. */
export function storeFirst(added: readonly SchemaFile[], stored: readonly StoredFile[]): StoredFile[] {
  const others = stored.filter((file) => !added.some((other) => isSameFile(file, other)))
  let folder = 'earlier/'
  for (let n = 2; [...added, ...others].some(({ name }) => name.startsWith(folder)); n++) folder = `earlier-${n}/`
  const isHidden = ({ name }: SchemaFile): boolean => added.some((other) => other.name === name)
  return [...added, ...others.map((file) => (isHidden(file) ? { ...file, name: folder + file.name } : file))]
}

type Subjects = Pick<MessageCompiler, 'findSubject'>

export const hasApi = ({ findSubject }: Subjects, files: readonly SchemaFile[], apiKey: number | undefined): boolean =>
  files.some((file) => findSubject(file)?.apiKey === apiKey)

/** Each group hides the later ones' files for the same message. Within a group, the compiler reports such a pair. */
function stack({ findSubject }: Subjects, ...groups: readonly (readonly SchemaFile[])[]): SchemaFile[] {
  const messageOf = (file: SchemaFile): string => {
    const subject = findSubject(file)
    return subject ? `${subject.apiKey} ${subject.side}` : file.name
  }
  return groups.reduce<SchemaFile[]>((above, group) => {
    const taken = new Set(above.map(messageOf))
    return [...above, ...group.filter((file) => !taken.has(messageOf(file)))]
  }, [])
}

/** Without those of the document. */
export function listUsualFiles(compiler: Subjects, { stored, ofCli }: Layers): SchemaFile[] {
  const active = stored.filter(({ isOff }) => !isOff)
  return stack(compiler, active.filter(isEdit), ofCli, active)
}

const listKeptFiles = (compiler: Subjects, { kept }: Layers): SchemaFile[] => stack(compiler, kept.filter(isEdit), kept)

export function listFilesInUse(compiler: Subjects, layers: Layers): SchemaFile[] {
  const keyOf = (file: SchemaFile): number | undefined => compiler.findSubject(file)?.apiKey
  const usual = listUsualFiles(compiler, layers).filter((file) => !hasApi(compiler, layers.kept, keyOf(file)))
  return [...listKeptFiles(compiler, layers), ...usual].filter((file) => !layers.setAside.includes(keyOf(file) ?? -1))
}

/** Whether the document has other files for an API than any other document would get. */
export function hasOwnFiles(compiler: Subjects, layers: Layers, apiKey: number): boolean {
  const [kept = [], usual = []] = [listKeptFiles, listUsualFiles].map((list) =>
    list(compiler, layers).filter((file) => compiler.findSubject(file)?.apiKey === apiKey),
  )
  const isUsual = kept.length === usual.length && kept.every((file) => usual.some((other) => isSameFile(file, other)))
  return kept.length > 0 && !isUsual
}
