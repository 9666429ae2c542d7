/** The user's message schemas that a document needs. A record and a history entry keep them with it. */
import { findOwnVersion, type FrameSpec, getOwnCatalog, type SchemaFile, unique } from '../../codec/index.ts'

/** Its property names must not change. */
export interface KeptSchemas {
  readonly version: 1
  readonly files: readonly SchemaFile[]
}

export const toKeptSchemas = (files: readonly SchemaFile[]): KeptSchemas | undefined =>
  files.length === 0 ? undefined : { version: 1, files }

interface Frame {
  readonly spec: FrameSpec
  readonly steps?: readonly { readonly from: { readonly version: number } }[] | undefined
}

/** Also for the versions whose values a step hides. The same file is the same object. */
export const listOwnFiles = (frames: readonly Frame[]): SchemaFile[] =>
  getOwnCatalog()
    ? unique(
        frames.flatMap(({ spec, steps = [] }) =>
          [spec, ...steps.map(({ from }) => ({ ...spec, ...from }))].flatMap((one) => findOwnVersion(one)?.files ?? []),
        ),
      )
    : []
