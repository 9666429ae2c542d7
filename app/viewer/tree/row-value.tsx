/** What a row holds: its value as text, and in place of it the editor while the row is selected. */
import type { MouseEvent, SyntheticEvent } from 'react'
import { getApi, visibleText, type ValueLabel } from '../../../codec/index.ts'
import { contentWord, editKind, holdsApiKey } from '../editors/edit-kind.ts'
import { FieldEditor } from '../editors/field-editor.tsx'
import { NullSwitch } from '../editors/null-switch.tsx'
import type { FlatTree } from './flatten.ts'
import { rowName } from './row-name.ts'
import { useTreeCommands } from './tree-commands.ts'

interface RowValueProps {
  readonly flat: FlatTree
  readonly entry: number
  readonly shown: ValueLabel
  /** Whether it is a secret that is not shown. */
  readonly masked: boolean
  /** Why it cannot be edited, if it cannot. */
  readonly fixed: string | undefined
  readonly editing: boolean
}

/** Clicks and keys in an editor are not meant for the row around it. */
const keep = (event: SyntheticEvent): void => event.stopPropagation()

/** A click on a value that can be typed in puts the keyboard there. */
export function RowValue({ flat, entry, shown, masked, fixed, editing }: RowValueProps) {
  const commands = useTreeCommands()
  const layout = flat.layoutOf(entry)
  const row = flat.row(entry)
  const shape = layout.shape(row)
  const path = flat.path(entry)
  const kind = editKind(shape, path)
  // Only the field of a text needs all of it as text; bytes are never copied to be drawn.
  const value = editing && kind === 'line' ? layout.value(row) : (layout.content(row) ?? layout.value(row))
  const label = rowName(flat, entry)
  const isNull = value === null && kind !== null && shape.nullable === true
  const api = holdsApiKey(shape) || path === 'header.apiKey' ? getApi(Number(value)) : undefined
  const topic = shape.code === 'uuid' ? commands.bytes.topicNames?.get(layout.value(row) as string) : undefined
  const edit = (event: MouseEvent): void => {
    event.stopPropagation()
    commands.focusEditor(entry, false)
  }
  const typable = kind !== null && kind !== 'null' && !masked
  const text = (
    <span
      className={`row-value is-${shown.look}${typable ? ' is-typable' : fixed === undefined ? '' : ' is-computed'}`}
      title={fixed}
      onClick={typable ? edit : undefined}
    >
      {shown.text}
      {api !== undefined && <span className="row-value-name"> {api.name}</span>}
    </span>
  )
  return (
    <>
      {topic !== undefined && <b className="row-topic">{visibleText(topic)}</b>}
      {(editing || isNull) && (
        <span className="row-editor" onClick={keep} onDoubleClick={keep}>
          {editing && kind !== null ? (
            <FieldEditor
              kind={kind}
              shape={shape}
              path={path}
              label={label}
              value={value}
              onNull={(toNull) => void commands.setNull(entry, toNull)}
            />
          ) : (
            <NullSwitch
              label={label}
              isNull
              word={contentWord(shape)}
              onChange={() => void commands.setNull(entry, false)}
            />
          )}
        </span>
      )}
      {shown.look !== 'none' && !isNull && (!editing || kind === 'null') && text}
      {shown.encoding !== undefined && <span className="row-encoding"> ({shown.encoding})</span>}
    </>
  )
}
