/** The state of a figure: a document for each row. The rows share their linked fields and one undo history. */
import { createStore, type StoreApi } from 'zustand/vanilla'
import { applyEdit, decodeAs, openAllCompressed, sameBytes, sameSpec, valueOfRow } from '../../../../codec/index.ts'
import type { ByteDocument, DocumentState } from '../../../document/byte-document.ts'
import { createByteDocument } from '../../../document/create-document.ts'
import { createHistory } from '../../../document/history.ts'
import type { OpenedRow } from '../../../document/opened-rows.ts'
import { warn } from '../../../ui/messages.ts'
import { type Figure, type FigureRow, fullPath } from './figure.ts'
import type { FigureFrame } from './preset-frames.ts'

export interface LiveRow extends FigureRow {
  readonly document: ByteDocument
}

export interface FigureDocuments {
  readonly rows: readonly LiveRow[]
  /** The state of each row. Its initial state is the figure's start. */
  readonly store: StoreApi<readonly DocumentState[]>
  readonly choosePreset: (index: number) => void
  /** The index of the preset that has exactly these bytes, or -1. */
  readonly findPreset: (states: readonly DocumentState[]) => number
}

async function openRows({ bytes, spec }: FigureFrame): Promise<OpenedRow[]> {
  const [frame, ...contents] = await openAllCompressed(decodeAs(bytes, spec))
  return contents.map((layout) => ({ path: frame!.path(layout.origin!.row), layout, opening: false, failed: null }))
}

/** It adds no undo step: an undo in the edited row is copied like any other change. */
async function copyFields(paths: readonly string[], from: LiveRow, to: LiveRow): Promise<void> {
  const source = from.document.store.getState()
  const target = to.document.source()
  let { bytes } = target
  for (const path of paths) {
    const value = valueOfRow(source.layout.tape, source.layout.row(fullPath(from, path)))
    bytes = await applyEdit(decodeAs(bytes, target.spec), { op: 'set', path: fullPath(to, path), value })
  }
  const isOutdated = from.document.source().bytes !== source.bytes || to.document.source().bytes !== target.bytes
  if (!isOutdated && !sameBytes(bytes, target.bytes)) to.document.restore({ ...target, bytes })
}

/** `presets` has the frame of each row, for each preset. */
export async function createFigureDocuments(
  figure: Figure,
  presets: readonly (readonly FigureFrame[])[],
): Promise<FigureDocuments> {
  const history = createHistory()
  const rows = await Promise.all(
    presets[0]!.map(async (start, i): Promise<LiveRow> => {
      const opened = figure.isDecompressed ? await openRows(start) : []
      return { ...figure.rows[i]!, document: createByteDocument({ id: 'figure', ...start }, { history, opened }) }
    }),
  )
  const readStates = (): readonly DocumentState[] => rows.map(({ document }) => document.store.getState())
  const store = createStore(readStates)
  for (const from of rows)
    from.document.store.subscribe((now, before) => {
      store.setState(readStates(), true)
      if (!figure.linked || now.bytes === before.bytes) return
      for (const to of rows.filter((row) => row !== from))
        copyFields(figure.linked, from, to).catch(() => warn('The other row of the figure cannot hold this value.'))
    })
  return {
    rows,
    store,
    choosePreset: (index) =>
      history.group(() => {
        for (const [i, { document }] of rows.entries())
          document.replace({ ...document.original, ...presets[index]![i]! })
      }),
    findPreset: (states) =>
      presets.findIndex((frames) =>
        frames.every(({ bytes, spec }, i) => sameBytes(bytes, states[i]!.bytes) && sameSpec(spec, states[i]!.spec)),
      ),
  }
}
