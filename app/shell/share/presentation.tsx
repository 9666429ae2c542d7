/** The presentation mode: large bytes that fill the window, explained one field at a time. */
import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { frameParts } from '../../../codec/index.ts'
import { documentSecrets } from '../../document/secret-content.ts'
import { IconButton } from '../../ui/button.tsx'
import { FigureFields } from '../../viewer/figure/figure-fields.tsx'
import { Legend } from '../../viewer/legend.tsx'
import type { Shared } from './shared-frame.ts'
import './presentation.css'

/** Presenter remotes send Page Up and Page Down. */
const STEPS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  PageDown: 1,
  ']': 1,
  ' ': 1,
  End: Infinity,
  ArrowLeft: -1,
  ArrowUp: -1,
  PageUp: -1,
  '[': -1,
  Home: -Infinity,
}

/** Shows the whole frame, and starts at the selected part. */
export function Presentation({ subject: { layout, part, state } }: { readonly subject: Shared }) {
  const parts = useMemo(() => frameParts(layout), [layout])
  const [index, setIndex] = useState(() =>
    Math.max(
      0,
      parts.findIndex(({ end }) => end > (part?.start ?? 0)),
    ),
  )
  const stage = useRef<HTMLDivElement>(null)
  const step = (by: number): void => setIndex((now) => Math.max(0, Math.min(now + by, parts.length - 1)))
  const onKey = useEffectEvent((event: KeyboardEvent): void => {
    const by = STEPS[event.key]
    if (by === undefined || (event.key === ' ' && event.target instanceof HTMLButtonElement)) return
    event.preventDefault()
    step(by)
  })
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => onKey(event)
    document.addEventListener('keydown', listener)
    stage.current?.focus()
    return () => document.removeEventListener('keydown', listener)
  }, [])
  useEffect(() => {
    stage.current?.querySelector('[aria-expanded="true"]')?.scrollIntoView({ block: 'nearest' })
  }, [index])
  return (
    <div ref={stage} className="presentation" tabIndex={-1}>
      <FigureFields
        layout={layout}
        parts={parts}
        secrets={documentSecrets(state, layout)}
        hrefOf={() => location.href}
        chosen={parts[index]?.path}
        choose={(path) => path !== undefined && setIndex(parts.findIndex((one) => one.path === path))}
      />
      <div className="presentation-controls">
        <Legend />
        <p role="status">
          {parts[index]?.name}, field {index + 1} of {parts.length}
        </p>
        <IconButton icon="left" label="Previous field (Left arrow)" disabled={index === 0} onClick={() => step(-1)} />
        <IconButton
          icon="right"
          label="Next field (Right arrow)"
          disabled={index >= parts.length - 1}
          onClick={() => step(1)}
        />
      </div>
    </div>
  )
}
