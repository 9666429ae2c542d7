/** A React context for the bytes being displayed: those of a document, or the content of one of its compressed rows. */
import { createContext, useContext } from 'react'
import { useStore } from 'zustand'
import type { Diagnostic, Layout, Range, ResolvedField } from '../../codec/index.ts'
import type { ByteDocument, DocumentState } from './byte-document.ts'
import type { NodeRef } from './selection.ts'

export interface ShownBytes {
  readonly document: ByteDocument
  /** What the bytes are called, such as `Request`. */
  readonly title: string
  /** Whether the tree unfolds the header if all rows then fit. A prerendered tree must not, because its rows would move. */
  readonly unfoldsHeader?: boolean
  /** The path of the compressed row whose content is shown; undefined for the document's own bytes. */
  readonly row?: string
  /** The bytes that most likely caused the error after them. */
  readonly cause?: Range
  /** What is wrong with them, for the inspector. */
  readonly fault?: Diagnostic | undefined
  /** The causes of a malformed frame, in byte order. They are told above the tree, so the inspector does not repeat `fault`. */
  readonly mistakes?: readonly Diagnostic[] | undefined
  /** Its fields that take part in a mismatch between a response and its request. */
  readonly ruleMarks?: readonly RuleMark[] | undefined
  /** The frame as it was meant, which grid, tree and inspector show in place of the document's layout. */
  readonly meant?: Layout | undefined
  /** The names of topics by id, and in a conversation the action that filters by a row's value, if there is one. */
  readonly topicNames?: ReadonlyMap<string, string>
  readonly filterBy?: (layout: Layout, row: number) => (() => void) | undefined
  /** In a comparison: the path that corresponds to the selection on the other side, and the bytes that do not differ. */
  readonly counterpart?: string | undefined
  readonly isSame?: ((layout: Layout, offset: number) => boolean) | undefined
  /** Set while a comparison lists only its differences. Find then visits no other row. */
  readonly isListed?: ((layout: Layout, row: number) => boolean) | undefined
  /** What the last version step did to a row, or to a tagged field that its struct lacks. */
  readonly stepOf?: (layout: Layout, row: number, absent?: ResolvedField) => RowStep | undefined
}

export interface RuleMark extends Pick<Diagnostic, 'number' | 'path'> {
  /** A few words for its row. */
  readonly label: string
  /** True in the response; false for the request's field, which only shows what was asked. */
  readonly isWrong: boolean
  /** The path of the wrong field in the response. */
  readonly wrongPath: string
}

/** The request's field for the selected field of its response. It is scrolled into view with it. */
export function findAskedPath({ document, ruleMarks }: ShownBytes, selected: NodeRef | null): string | undefined {
  if (!selected || selected.document === document.id) return undefined
  return ruleMarks?.find(({ isWrong, wrongPath }) => !isWrong && wrongPath === selected.path)?.path
}

/** How a row differs from the version before. */
export interface RowStep {
  readonly kind: 'added' | 'encoded' | 'dropped'
  /** The text of the row's badge, such as `new in v13`. */
  readonly label: string
}

const Context = createContext<ShownBytes | null>(null)

export const ShownBytesProvider = Context.Provider

/** The bytes of the nearest provider. */
export function useShownBytes(): ShownBytes {
  const shown = useContext(Context)
  if (shown === null) throw new Error('This component draws bytes and has to be inside a ShownBytesProvider')
  return shown
}

/** A part of a document's state; the component renders again when that part changes. */
export const useDocument = <T>({ store }: ByteDocument, pick: (state: DocumentState) => T): T => useStore(store, pick)

/** The layout of the compressed row `row` once it is decompressed; otherwise that of the document. */
export function layoutShown({ layout, opened }: DocumentState, row: string | undefined): Layout {
  return opened.find(({ path }) => path === row)?.layout ?? layout
}

export function useShownLayout(): Layout {
  const { document, row, meant } = useShownBytes()
  return useDocument(document, (state) => (meant?.bytes === state.bytes ? meant : layoutShown(state, row)))
}

/** The layouts that are shown: the frame as it was meant takes the place of the document's own. */
export const shownLayouts = (
  state: DocumentState,
  meant: Layout | undefined,
): Pick<DocumentState, 'layout' | 'opened'> =>
  meant?.bytes === state.bytes ? { layout: meant, opened: state.opened } : state

/** Only a row that the bytes have as they are can be decompressed. */
export const FIX_TO_OPEN = 'Apply the fix before you decompress these records.'

/** Why the values of a frame as it was meant have no editor. */
export const READ_ONLY_NOTE = 'Apply the fix to edit values. Until then, you can type over the bytes.'

/** The layout that has `path`: the document's own, or that of an opened row. */
export function layoutWith({ layout, opened }: Pick<DocumentState, 'layout' | 'opened'>, path: string): Layout {
  if (layout.row(path) >= 0) return layout
  return opened.find((row) => (row.layout?.row(path) ?? -1) >= 0)?.layout ?? layout
}
