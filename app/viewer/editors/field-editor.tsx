/** The editor of a selected row: the null switch where the row is nullable, and what fits its type. */
import type { NodeShape, Value } from '../../../codec/index.ts'
import { BitsEditor } from './bits-editor.tsx'
import { BoolEditor } from './bool-editor.tsx'
import { BytesEditor } from './bytes-editor.tsx'
import { contentWord, type EditKind } from './edit-kind.ts'
import { LineEditor } from './line-editor.tsx'
import { ListEditor } from './list-editor.tsx'
import { MagicEditor } from './magic-editor.tsx'
import { NullSwitch } from './null-switch.tsx'
import './editors.css'

interface FieldEditorProps {
  readonly kind: EditKind
  readonly shape: NodeShape
  readonly path: string
  readonly label: string
  readonly value: Value | undefined
  /** Without it there is no null switch: the host has its own way to null, and typing replaces a null. */
  readonly onNull?: ((isNull: boolean) => void) | undefined
}

const NO_BYTES = new Uint8Array(0)

/** The switch and the editor side by side; a null has only the switch. */
export function FieldEditor({ kind, shape, path, label, value: given, onNull }: FieldEditorProps) {
  const isNull = given === null
  const value = isNull && !onNull ? (kind === 'bytes' ? NO_BYTES : '') : given
  return (
    <>
      {shape.nullable === true && onNull && (
        <NullSwitch label={label} isNull={isNull} word={contentWord(shape)} onChange={onNull} />
      )}
      {value !== null && value !== undefined && (
        <>
          {kind === 'line' && (
            <LineEditor key={path} shape={shape} path={path} label={label} value={value} isNull={isNull} />
          )}
          {kind === 'list' && <ListEditor key={path} shape={shape} path={path} label={label} />}
          {kind === 'bool' && <BoolEditor key={path} path={path} label={label} value={value === true} />}
          {kind === 'bytes' && value instanceof Uint8Array && (
            <BytesEditor key={path} path={path} label={label} value={value} isNull={isNull} />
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
