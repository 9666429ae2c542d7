/** Navigation between the parts of a long value. */
import { useState } from 'react'
import { formatNumber } from '../../../codec/index.ts'
import { useEditorHost } from './editor-host.ts'
import { parseText } from './parse-text.ts'
import { PART_SIZE, type ValuePart } from './use-part.ts'

interface PartStepsProps {
  readonly part: Omit<ValuePart<unknown>, 'set'>
  /** What is counted: bytes or characters. */
  readonly unit: string
}

/** Previous and next buttons, and an input for the offset. Renders nothing if the whole value is shown. */
export function PartSteps({ part: { start, end, length, go }, unit }: PartStepsProps) {
  const host = useEditorHost()
  const [typed, setTyped] = useState<string | null>(null)
  if (start === 0 && end === length) return null
  const leave = (): void => {
    const offset = parseText('uint32', typed ?? '')
    if (offset.message === undefined) go(Math.min(Number(offset.value), length - 1))
    setTyped(null)
  }
  const step = (label: string, sign: string, to: number, enabled: boolean) => (
    <button type="button" className="editor-button" aria-label={label} disabled={!enabled} onClick={() => go(to)}>
      {sign}
    </button>
  )
  return (
    <span className="part-steps" role="group" aria-label="Part of the value">
      {step(`Previous ${unit}`, '‹', Math.max(0, start - PART_SIZE), start > 0)}
      {step(`Next ${unit}`, '›', end, end < length)}
      <label>
        from{' '}
        <input
          className="editor-input"
          size={String(length).length}
          inputMode="numeric"
          value={typed ?? String(start)}
          onChange={(event) => setTyped(event.target.value)}
          onBlur={leave}
          onKeyDown={(event) => {
            if (event.key === 'Enter') leave()
            if (event.key === 'Escape') {
              setTyped(null)
              host.leaveEditor()
            }
          }}
        />
      </label>
      <span>{`to ${formatNumber(Math.max(start, end - 1))} of ${formatNumber(length)} ${unit}`}</span>
    </span>
  )
}
