/** At the right end of the legend: the grid's typing mode, and whether lengths and checksums are updated. */
import type { ReactNode } from 'react'
import { createStore, useStore } from 'zustand'
import { capitalise, formatQuantity } from '../../../codec/index.ts'
import { Phrase } from '../../ui/phrase.tsx'
import type { ByteWriter } from './byte-writer.ts'
import type { GridEditor } from './grid-editor.ts'

/** The editor of the grid that had the focus last. */
export const activeGrid = createStore<{ readonly editor: GridEditor | null }>(() => ({ editor: null }))

interface GridStatusProps {
  /** Shown while no grid is in use. */
  readonly children?: ReactNode
}

export function GridStatus({ children }: GridStatusProps) {
  const editor = useStore(activeGrid, (state) => state.editor)
  if (!editor?.writer) return children
  return (
    <WritingBar editor={editor} writer={editor.writer}>
      {children}
    </WritingBar>
  )
}

interface WritingBarProps extends GridStatusProps {
  readonly editor: GridEditor
  readonly writer: ByteWriter
}

function WritingBar({ editor, writer, children }: WritingBarProps) {
  const { inserts, isText, over } = useStore(editor.mode)
  const writing = useStore(writer.store, (state) => state.writing)
  const focused = useStore(editor.cursor, (cursor) => cursor.focused)
  if (!writing && !focused) return children
  const written = writing?.change.bytes.length ?? 0
  const removed = writing && written === 0 ? writing.change.end - writing.change.start : 0
  const what = removed
    ? ['Deleted']
    : [
        inserts ? 'Inserting' : 'Overwriting',
        isText && 'as text',
        over && `${formatQuantity(over.end - over.start, 'byte')} that are selected`,
      ]
  const isLeft = writing?.around === 'leave'
  const follows = [writing?.lengths && 'lengths', writing?.checksum && 'the checksum'].filter(Boolean).join(' and ')
  const action = (label: string, run: () => void): ReactNode => (
    <button type="button" onMouseDown={(event) => event.preventDefault()} onClick={run}>
      {label}
    </button>
  )
  const hasAction = follows !== '' || isLeft
  return (
    <p className={writing ? 'legend-keys writing-bar' : 'legend-keys'}>
      <Phrase as="span">
        {what.filter(Boolean).join(' ')}
        {writing &&
          `: ${formatQuantity(removed || written, 'byte')}${over ? `, ${Math.max(0, over.end - over.start - written)} left` : ''}`}
      </Phrase>
      {writing && follows !== '' && (
        <span>
          <Phrase>{`${capitalise(follows)} ${writing.lengths ? 'follow' : 'follows'}. `}</Phrase>
          {action(writing.lengths ? 'Leave them as they were' : 'Leave it as it was', () => writer.choose('leave'))}
        </span>
      )}
      {isLeft && action('Update lengths and checksums', () => writer.choose('follow'))}
      {focused && !hasAction && isText && <KeyHint name="Esc">{writing ? 'revert' : 'hex'}</KeyHint>}
      {focused && !hasAction && !isText && (
        <>
          <KeyHint name="I">{inserts ? 'overwrite' : 'insert'}</KeyHint>
          <KeyHint name="T">text</KeyHint>
        </>
      )}
    </p>
  )
}

/** A key, and what it does. */
export function KeyHint({ name, children }: { readonly name: string; readonly children: string }) {
  return (
    <span>
      <kbd translate="no">{name}</kbd>
      <Phrase> {children}</Phrase>
    </span>
  )
}
