/** Below the bytes: Find and Go to while they are open, and the live region for screen readers. */
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import {
  formatNumber,
  hexDigits,
  MAX_BYTE_MATCHES,
  type Layout,
  type SearchForm,
  hexText,
} from '../../../codec/index.ts'
import { useSelection } from '../../document/selection.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { Phrase } from '../../ui/phrase.tsx'
import { useView } from '../../ui/view-store.ts'
import type { GridEditor } from './grid-editor.ts'
import { leafAt } from './leaves.ts'
import { handedSearches, useSearch } from './use-search.ts'

interface GridFootProps {
  readonly editor: GridEditor
  readonly layout: Layout
  /** The number of bytes that the grid draws. */
  readonly length: number
}

export function GridFoot({ editor, layout, length }: GridFootProps) {
  const { focused } = useStore(editor.cursor)
  useSelection(({ selected }) => selected)
  const caret = focused ? editor.caret({ layout, length }) : null
  const secretsShown = useView((view) => view.secretsShown)
  const bar = useStore(editor.mode, (mode) => mode.bar)
  const foot = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (handedSearches.has(editor.shown.document)) editor.open('find')
  }, [editor])
  useEffect(() => {
    let before = 0
    const observer = new ResizeObserver(([entry]) => {
      const { height } = entry!.contentRect
      // A bar has opened and left the bytes less room, which can hide the caret.
      if (height > before && editor.cursor.getState().caret !== null) editor.getView().show(editor.caret())
      before = height
    })
    observer.observe(foot.current!)
    return () => observer.disconnect()
  }, [editor])
  return (
    <div ref={foot} className="byte-foot">
      {bar === 'find' && <FindBar editor={editor} />}
      {bar === 'go' && <GoBar editor={editor} />}
      <p className="visually-hidden" aria-live="polite">
        {caret !== null && caret < layout.bytes.length ? describe(layout, caret, secretsShown) : ''}
      </p>
    </div>
  )
}

function describe(layout: Layout, offset: number, secretsShown: boolean): string {
  const row = leafAt(layout, offset)
  const field = row < 0 ? 'not decoded' : `${layout.name(row)}, ${layout.shape(row).type}`
  const masked = row >= 0 && layout.shape(row).secret === true && !secretsShown
  const byte = masked ? 'hidden' : hexText(layout.bytes.subarray(offset, offset + 1))
  return `offset 0x${offset.toString(16)}, byte ${byte}, ${field}`
}

const FORMS: readonly (readonly [form: SearchForm, label: string])[] = [
  ['any', 'anything'],
  ['hex', 'hex'],
  ['text', 'text'],
  ['number', 'a number'],
]

/** Finds hexadecimal digits, a text, or a number in the encodings that Kafka uses. */
function FindBar({ editor }: { readonly editor: GridEditor }) {
  const { query, setQuery, match: shown, index, count, step, isReady, skipped } = useSearch(editor)
  const { text, form } = query
  const input = useRef<HTMLInputElement>(null)
  useLayoutEffect(() => input.current?.focus(), [])
  const number = index + 1
  return (
    <div className="grid-bar" role="search" aria-label="Find in the bytes" onKeyDown={leaveOnEscape(editor)}>
      <label>
        Find
        <input
          ref={input}
          value={text}
          placeholder="0a 1b, orders or 9092"
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setQuery({ text: event.target.value, form })}
          onKeyDown={(event) => {
            if (event.key !== 'Enter' && event.key !== 'F3') return
            event.preventDefault()
            step(event.shiftKey ? -1 : 1)
          }}
        />
      </label>
      <label>
        as
        <select value={form} onChange={(event) => setQuery({ text, form: event.target.value as SearchForm })}>
          {FORMS.map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      </label>
      <span role="status">
        <Phrase>
          {shown
            ? `${formatNumber(number)} of ${count === MAX_BYTE_MATCHES ? 'more than ' : ''}${formatNumber(count)}: ${shown.as} at ${hexDigits(shown.start)}${shown.holder === undefined ? '' : ', decompressed'}`
            : text.trim() !== '' && (isReady ? 'Not found' : 'Decompressing…')}
          {text.trim() !== '' && skipped !== '' && `. ${skipped}`}
        </Phrase>
      </span>
      <IconButton icon="up" label="Previous match (Shift+Enter)" disabled={count === 0} onClick={() => step(-1)} />
      <IconButton icon="down" label="Next match (Enter)" disabled={count === 0} onClick={() => step(1)} />
      <IconButton icon="close" label="Close the search (Esc)" onClick={() => editor.close()} />
    </div>
  )
}

/** Goes to a hex offset, or by a relative one such as `+10`. */
function GoBar({ editor }: { readonly editor: GridEditor }) {
  const [text, setText] = useState('')
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => input.current?.focus(), [])
  const offset = /^([-+]?)(?:0x)?([0-9a-f]+)$/i.exec(text.trim())
  const size = parseInt(offset?.[2] ?? '', 16)
  const to = offset?.[1] ? editor.caret() + (offset[1] === '-' ? -size : size) : size
  const isInRange = to >= 0 && to < editor.getView().length
  return (
    <form
      className="grid-bar"
      onKeyDown={leaveOnEscape(editor)}
      onSubmit={(event) => {
        event.preventDefault()
        if (!isInRange) return
        editor.close()
        editor.endWrite()
        editor.go(to)
      }}
    >
      <label>
        Go to offset
        <input
          ref={input}
          value={text}
          size={10}
          placeholder="1f, or +10"
          spellCheck={false}
          autoComplete="off"
          aria-invalid={text !== '' && !isInRange}
          onChange={(event) => setText(event.target.value)}
        />
      </label>
      <span role="status">
        {text !== '' &&
          !isInRange &&
          `Offsets are hexadecimal, from 0 to ${(editor.getView().length - 1).toString(16)}.`}
      </span>
      <Button variant="line" type="submit" disabled={!isInRange}>
        Go
      </Button>
      <IconButton icon="close" label="Close (Esc)" onClick={() => editor.close()} />
    </form>
  )
}

const leaveOnEscape =
  (editor: GridEditor) =>
  (event: React.KeyboardEvent): void => {
    if (event.key !== 'Escape') return
    event.preventDefault()
    event.stopPropagation()
    editor.close()
  }
