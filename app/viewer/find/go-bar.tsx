/** Go to: shows the field at each reading of an offset, before the user goes there. */
import { useState } from 'react'
import { formatNumber, namePlace } from '../../../codec/index.ts'
import { useShownBytes } from '../../document/shown-bytes.ts'
import { IconButton } from '../../ui/button.tsx'
import type { GridEditor } from '../grid/grid-editor.ts'
import { leafAt } from '../grid/leaves.ts'
import { type OffsetReading, readOffset } from './read-offset.ts'

interface GoBarProps {
  readonly editor: GridEditor | null
  readonly onClose: () => void
}

export function GoBar({ editor, onClose }: GoBarProps) {
  const [text, setText] = useState('')
  const { topicNames } = useShownBytes()
  const { layout, length = 0 } = editor?.getView() ?? {}
  const readings = readOffset(text, editor?.caret() ?? 0).filter(({ offset }) => offset >= 0 && offset < length)
  const isInvalid = text.trim() !== '' && readings.length === 0
  const go = (reading: OffsetReading | undefined): void => {
    if (!editor || !reading) return
    onClose()
    editor.endWrite()
    editor.go(reading.offset)
  }
  const nameField = (offset: number): string =>
    layout ? namePlace(layout, leafAt(layout, offset), topicNames).join(' / ') : ''
  return (
    <div>
      <label className="grid-bar-field">
        Go to offset
        <input
          value={text}
          placeholder="4711, 0x1f or +10"
          spellCheck={false}
          autoComplete="off"
          enterKeyHint="go"
          aria-invalid={isInvalid}
          onChange={(event) => setText(event.target.value)}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return
            event.preventDefault()
            go(readings.at(event.shiftKey ? -1 : 0))
          }}
        />
      </label>
      <IconButton icon="close" label="Close (Esc)" onClick={onClose} />
      <div className="go-places" role="status">
        {isInvalid && (
          <p>{`Offsets go from 0 to ${(length - 1).toString(16)} in hex, or to ${formatNumber(length - 1)} in decimal.`}</p>
        )}
        {readings.map((reading, i) => (
          <button key={reading.base} type="button" onClick={() => go(reading)}>
            <span>{describeReading(reading)}</span> <kbd>{i === 0 ? 'Enter' : 'Shift Enter'}</kbd>{' '}
            <code translate="no">{nameField(reading.offset)}</code>
          </button>
        ))}
      </div>
    </div>
  )
}

function describeReading({ base, offset }: OffsetReading): string {
  const [hex, decimal] = [`0x${offset.toString(16)}`, formatNumber(offset)]
  return base === 'hex' ? `Hex ${hex} (byte ${decimal})` : `Decimal ${decimal} (${hex})`
}
