/** The editor of a selected row: the null switch where the row is nullable, and what fits its type. */
import { useEffectEvent, useLayoutEffect } from 'react'
import { compressionsFor, type NodeShape, type Value } from '../../../codec/index.ts'
import { handleSwitchKey, useEditorHost } from './editor-host.ts'
import { BitSwitches } from './bit-switches.tsx'
import { Choice } from './choice.tsx'
import { BytesEditor } from './bytes-editor.tsx'
import { contentLabel, type EditKind } from './edit-kind.ts'
import { LineEditor } from './line-editor.tsx'
import { ListEditor } from './list-editor.tsx'
import { NullSwitch } from './null-switch.tsx'
import './editors.css'

interface MagicEditorProps {
  readonly path: string
  readonly label: string
  readonly value: number
}

const FORMATS = [
  { value: 0, label: '0, message set' },
  { value: 1, label: '1, message set with timestamps' },
  { value: 2, label: '2, record batch' },
]

/** Choosing another magic re-encodes the records in that format. */
function MagicEditor({ path, label, value }: MagicEditorProps) {
  const host = useEditorHost()
  return (
    <Choice
      path={path}
      label={label}
      value={value}
      options={FORMATS}
      onChoose={(magic) => void host.set(path, magic)}
    />
  )
}

interface BoolEditorProps {
  readonly path: string
  readonly label: string
  readonly value: boolean
}

/** So that typing `true` or `false` does what it says. */
const BOOL_KEYS: Partial<Record<string, boolean>> = { t: true, 1: true, f: false, 0: false }

/** A switch that shows both values and highlights the current one. */
function BoolEditor({ path, label, value }: BoolEditorProps) {
  const host = useEditorHost()
  return (
    <button
      ref={(button) => host.onEditorMount(button, path)}
      type="button"
      role="switch"
      className="two-way"
      data-editor=""
      tabIndex={-1}
      aria-label={label}
      aria-checked={value}
      onClick={() => void host.set(path, !value)}
      onKeyDown={(event) => {
        if (event.key === 'ArrowUp' || event.key === 'ArrowDown') host.leaveEditor(event.key === 'ArrowUp' ? -1 : 1)
        if (event.key === 'Enter') {
          // It accepts, as in an input. A click would reverse what was typed.
          event.preventDefault()
          host.leaveEditor()
        }
        const typed = BOOL_KEYS[event.key.toLowerCase()]
        if (typed !== undefined && !event.ctrlKey && !event.metaKey) void host.set(path, typed)
        handleSwitchKey(event, host, path)
      }}
    >
      <span data-on={!value}>false</span>
      <span data-on={value}>true</span>
    </button>
  )
}

interface BitsEditorProps {
  readonly path: string
  readonly label: string
  readonly value: number
  /** Whether these are the attributes of a legacy message, which has fewer flags than a batch. */
  readonly ofMessage: boolean
}

const BITS = [
  { bit: 3, name: 'append time', about: 'LogAppendTime: the broker sets the timestamps, not the producer' },
  { bit: 4, name: 'transactional', about: 'The batch belongs to a transaction' },
  { bit: 5, name: 'control', about: 'The batch holds transaction markers, not data' },
  {
    bit: 6,
    name: 'delete horizon',
    about: 'The base timestamp is the time after which compaction may remove tombstones',
  },
]

/**
 * The attributes of a batch or message: a choice of compression, which recompresses the records, and a toggle for each
 * flag.
 */
function BitsEditor({ path, label, value, ofMessage }: BitsEditorProps) {
  const host = useEditorHost()
  return (
    <span className="editor is-wide">
      <Choice
        path={path}
        label="Compression"
        value={value & 7}
        options={compressionsFor(ofMessage ? 1 : 2).map(({ id, name }) => ({ value: id, label: name }))}
        onChoose={(codec) => void host.set(path, (value & ~7) | codec)}
      />
      <BitSwitches path={path} label={label} value={value} bits={ofMessage ? BITS.slice(0, 1) : BITS} />
    </span>
  )
}

interface FieldEditorProps {
  readonly kind: EditKind
  readonly shape: NodeShape
  readonly path: string
  readonly label: string
  readonly value: Value | undefined
  /** Whether the value is a masked secret: the input starts empty, and typing replaces the whole value. */
  readonly isMasked: boolean
  readonly onNull: (isNull: boolean) => void
}

const EMPTY_VALUES: Partial<Record<EditKind, Value>> = { bytes: new Uint8Array(0) }

/** An undo can remove the row whose editor has the focus. The focus then goes to the host, not to the page. */
function useFocusReturn(): void {
  const host = useEditorHost()
  const returnLostFocus = useEffectEvent(() => {
    if (document.activeElement === document.body) host.leaveEditor()
  })
  useLayoutEffect(
    () => () => {
      if (document.activeElement?.matches('[data-editor]')) queueMicrotask(() => returnLostFocus())
    },
    [],
  )
}

/** Renders the null switch and the editor side by side. Typing replaces a null. */
export function FieldEditor({ kind, shape, path, label, value: given, isMasked, onNull }: FieldEditorProps) {
  useFocusReturn()
  const isNull = given === null
  const value = isNull ? (EMPTY_VALUES[kind] ?? '') : given
  return (
    <>
      {shape.nullable === true && (
        <NullSwitch path={path} label={label} isNull={isNull} word={contentLabel(shape)} onChange={onNull} />
      )}
      {value !== undefined && (
        <>
          {kind === 'line' && (
            <LineEditor
              key={path}
              isMasked={isMasked}
              shape={shape}
              path={path}
              label={label}
              value={value}
              isNull={isNull}
            />
          )}
          {kind === 'list' && <ListEditor key={path} shape={shape} path={path} label={label} />}
          {kind === 'bool' && <BoolEditor key={path} path={path} label={label} value={value === true} />}
          {kind === 'bytes' && value instanceof Uint8Array && (
            <BytesEditor
              // Another schema or union branch can give the same path another type.
              key={`${path} ${shape.notation?.name}`}
              shape={shape}
              isMasked={isMasked}
              path={path}
              label={label}
              value={value}
              isNull={isNull}
            />
          )}
          {kind === 'magic' && typeof value === 'number' && (
            <MagicEditor key={path} path={path} label={label} value={value} />
          )}
          {kind === 'bits' && typeof value === 'number' && (
            <BitsEditor
              key={path}
              path={path}
              label={label}
              value={value}
              ofMessage={shape.words === 'message.attributes'}
            />
          )}
        </>
      )}
    </>
  )
}
