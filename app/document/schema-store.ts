/** The schemas with which all documents decode keys and values. app/features/schemas/ fills it. */
import type { ReactNode } from 'react'
import { createStore } from 'zustand/vanilla'
import { NO_SCHEMAS, type Layout, type Schemas, type SchemaSources } from '../../codec/index.ts'
import { viewStore } from '../ui/view-store.ts'
import type { ByteDocument } from './byte-document.ts'

interface SchemaState {
  readonly sources: Required<SchemaSources>
  /** Compiled from `sources`. */
  readonly schemas: Schemas
  /** The ids and topics that the dialog offers a choice for, such as `id:12` and `value:orders`. */
  readonly targets: readonly string[]
  /** Names the user's message schema above a frame. It comes with the code for such schemas. */
  readonly ownSchemaLine?: (partner: ByteDocument | undefined) => ReactNode
  /** The same above the overview of a capture with these APIs. */
  readonly renderCaptureLine?: (apis: readonly { readonly apiKey: number }[]) => ReactNode
}

export const schemaStore = createStore<SchemaState>()(() => ({
  sources: { files: [], bindings: [], areRemembered: false },
  schemas: NO_SCHEMAS,
  targets: [],
}))

export function showSchemaDialog(targets: readonly string[] = []): void {
  schemaStore.setState({ targets })
  viewStore.getState().openDialog('schemas')
}

export interface WithLayouts {
  readonly layout: Layout
  readonly opened: readonly { readonly layout: Layout | null }[]
}

export const listLayouts = ({ layout, opened }: WithLayouts): Layout[] => [
  layout,
  ...opened.flatMap((row) => row.layout ?? []),
]

/** The schemas that the keys and values of a document name or fit. */
export const listSchemaUses = (state: WithLayouts) =>
  listLayouts(state).flatMap(({ tape }) => tape.shapes.flatMap(({ schemaUse }) => schemaUse ?? []))
