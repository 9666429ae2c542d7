/** The pasted text, always editable. Ignored text is dimmed, and the characters of the selected field are highlighted. */
import { type MouseEvent, type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { decodeAs, isInputProblem, type Layout, type Range } from '../../../../codec/index.ts'
import { selectionStore, useSelection } from '../../../document/selection.ts'
import { PasteField } from '../../../shell/paste/paste-box.tsx'
import { type Pasted, pasteStore, usePaste } from '../../../shell/paste/paste-store.ts'
import { PASTE_FIELD } from '../../../shell/paste/show-paste-box.ts'
import { Button } from '../../../ui/button.tsx'
import { useView } from '../../../ui/view-store.ts'
import { type FoundFrame, MAX_MARKED_TEXT } from '../../../workers/paste-types.ts'
import { bytesNow, documentOf, knownDocument } from '../frame-documents.ts'
import { byteAtCharacter, ignoredRanges, moveRanges, rangesOfBytes, rangesOfField } from './text-ranges.ts'

export function TextEditor({ shown }: { readonly shown: Pasted | null }) {
  const text = usePaste((state) => state.text)
  const isMasked = usePaste(({ found }) => found?.hasSecrets === true)
  const secretsShown = useView((view) => view.secretsShown)
  const [isOpened, setOpened] = useState(false)
  if (isMasked && !secretsShown && !isOpened)
    return (
      <div className="text-editor is-masked">
        The text is hidden because it holds a password or a token.
        <Button id={PASTE_FIELD} look="line" onClick={() => setOpened(true)}>
          Show text
        </Button>
      </div>
    )
  const selectField = ({ currentTarget: { selectionStart, selectionEnd } }: MouseEvent<HTMLTextAreaElement>): void => {
    const found = shown?.text === text && selectionStart === selectionEnd ? shown.found : null
    const byte = found && byteAtCharacter(found, selectionStart)
    if (!byte) return
    const frame = found.frames[byte.index]!
    const layout = pastedLayout(frame)
    pasteStore.getState().select(byte.index)
    selectionStore.getState().select(documentOf(frame).id, layout.path(layout.at(byte.offset)), 'readout')
  }
  return (
    <div className="text-editor">
      <div>
        {text.length <= MAX_MARKED_TEXT && <MarkedText text={text} shown={shown} />}
        <PasteField autoFocus={isOpened} onInput={() => setOpened(true)} onClick={selectField} />
      </div>
    </div>
  )
}

/** The rows over the bytes that the text has, without later edits. */
function pastedLayout(frame: FoundFrame): Layout {
  const { bytes, layout } = documentOf(frame).store.getState()
  return bytes === frame.bytes ? layout : decodeAs(frame.bytes, frame.spec)
}

function useSelectedRanges(shown: Pasted | null): readonly Range[] {
  const selected = useSelection((state) => state.selected)
  const range = useSelection((state) => state.range)
  return useMemo(() => {
    const frame = selected && shown?.found?.frames.find((one) => knownDocument(one)?.id === selected.document)
    if (!frame || !shown?.found) return []
    return range && range.row === undefined && bytesNow(frame) === frame.bytes
      ? rangesOfBytes(shown.text, shown.found, frame, range)
      : rangesOfField(shown.text, shown.found, frame, pastedLayout(frame), selected.path)
  }, [shown, selected, range])
}

/** A text box cannot style parts of its text, so its own text is transparent, and this copy lies exactly below it. */
function MarkedText({ text, shown }: { readonly text: string; readonly shown: Pasted | null }) {
  const copy = useRef<HTMLPreElement>(null)
  const problem = usePaste(({ found, status }) =>
    status === 'read' && found && isInputProblem(found.answer) ? found.answer : null,
  )
  const selected = useSelectedRanges(shown)
  const ignored = useMemo(() => (shown?.found ? ignoredRanges(shown.text, shown.found) : []), [shown])
  useEffect(() => {
    if (document.activeElement?.id !== PASTE_FIELD)
      copy.current?.querySelector('mark')?.scrollIntoView({ block: 'nearest' })
  }, [selected])
  const before = shown?.text ?? text
  const invalid =
    problem && problem.problem !== 'no-bytes'
      ? [{ start: problem.offset, end: problem.offset + problem.token.length }]
      : []
  return (
    <pre ref={copy} aria-hidden="true">
      {markUp(text, [moveRanges(ignored, before, text), moveRanges(selected, before, text), invalid])}
      {'\n'}
    </pre>
  )
}

/** The elements for ignored, selected and invalid text. A later one covers an earlier one. */
const MARKS = ['span', 'mark', 'u'] as const

function markUp(text: string, layers: readonly (readonly Range[])[]): ReactNode[] {
  const marks = new Int8Array(text.length).fill(-1)
  for (const [layer, ranges] of layers.entries()) for (const { start, end } of ranges) marks.fill(layer, start, end)
  const parts: ReactNode[] = []
  for (let start = 0, end = 0; start < text.length; start = end) {
    while (marks[end] === marks[start]) end++
    const Mark = MARKS[marks[start]!]
    parts.push(Mark ? <Mark key={parts.length}>{text.slice(start, end)}</Mark> : text.slice(start, end))
  }
  return parts
}
