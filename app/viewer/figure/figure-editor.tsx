/** The tree's editors inside a figure. */
import { useEffect, useMemo, useRef } from 'react'
import { sameBytes, type FrameSpec } from '../../../codec/index.ts'
import { createByteDocument, type ByteDocument } from '../../document/byte-document.ts'
import { ShownBytesProvider, useDocument } from '../../document/shown-bytes.ts'
import { editKind } from '../editors/edit-kind.ts'
import { EditorHostProvider, type EditorHost } from '../editors/editor-host.ts'
import { FieldEditor } from '../editors/field-editor.tsx'
import { valueInsteadOfNull } from '../editors/new-value.ts'
import './figure-fields.css'

const documents = new WeakMap<Uint8Array, ByteDocument>()

function documentFor(bytes: Uint8Array, spec: FrameSpec): ByteDocument {
  const document = documents.get(bytes) ?? createByteDocument({ id: 'figure', bytes, spec })
  documents.set(bytes, document)
  return document
}

/** The document of a figure, shared by all components that show the same array. Its edits are not stored. */
export function useFigure({ bytes, spec }: { readonly bytes: Uint8Array; readonly spec: FrameSpec }) {
  const document = documentFor(bytes, spec)
  const layout = useDocument(document, (state) => state.layout)
  return { document, layout, isEdited: !sameBytes(layout.bytes, bytes), reset: () => document.replace({ bytes }) }
}

interface FigureEditorProps {
  readonly document: ByteDocument
  readonly path: string
  readonly label: string
}

export function FigureEditor({ document, path, label }: FigureEditorProps) {
  const layout = useDocument(document, (state) => state.layout)
  const box = useRef<HTMLDivElement>(null)
  const shown = useMemo(() => ({ document, title: label }), [document, label])
  const fieldLink = () => box.current?.parentElement?.querySelector('a')
  // A tree reaches these controls with its own keys. A figure leaves that to Tab.
  useEffect(() => {
    for (const control of box.current?.querySelectorAll<HTMLElement>('[tabindex]') ?? []) control.tabIndex = 0
  })
  useEffect(() => {
    if (!fieldLink()?.matches(':focus')) return
    const input = box.current?.querySelector<HTMLElement>('[data-editor]')
    input?.focus()
    if (input instanceof HTMLInputElement) input.select()
  }, [])
  const host: EditorHost = {
    ...document,
    set: (at, value) => document.edit({ op: 'set', path: at, value }),
    leaveEditor: () => fieldLink()?.focus(),
    editNext: () => false,
    keepKeyboard: () => undefined,
    arrive: () => undefined,
  }
  const row = layout.row(path)
  const shape = layout.shape(row)
  const kind = editKind(shape, path)
  if (kind === null) return null
  const setNull = async (isNull: boolean): Promise<void> =>
    isNull ? document.edit({ op: 'null', path }) : host.set(path, await valueInsteadOfNull(shape))
  return (
    <div ref={box} className="figure-editor">
      <ShownBytesProvider value={shown}>
        <EditorHostProvider value={host}>
          <FieldEditor
            {...{ kind, shape, path, label }}
            value={layout.value(row)}
            onNull={(isNull) => void setNull(isNull)}
          />
        </EditorHostProvider>
      </ShownBytesProvider>
    </div>
  )
}
