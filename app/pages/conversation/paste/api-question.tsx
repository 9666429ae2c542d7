/** The question that takes the place of the tree for bytes that fit nothing, with all help for them. */
import { type KeyboardEvent, useId, useRef, useState } from 'react'
import { apiName } from '../../../../codec/index.ts'
import { ApiOptions, useChoices } from '../../../features/paste/spec-choice.tsx'
import { usePaste } from '../../../features/paste/paste.ts'
import { Button } from '../../../ui/button.tsx'
import { useFocusAfter } from '../../../ui/use-focus-after.ts'
import { ValueOffer } from '../../../viewer/values/value-notes.tsx'
import type { FoundFrame } from '../../../workers/paste-types.ts'
import './api-question.css'

/** The keys that open a closed list, or leave it. All others can move through it. */
const OPENING_KEYS = [' ', 'Enter', 'F4', 'Tab']

export function ApiQuestion({ frame }: { readonly frame: FoundFrame }) {
  const { chosen, choose, isPending } = useChoices(usePaste().documents.of(frame), frame)
  const { apiKey, ...others } = chosen
  const heading = useId()
  // A closed list changes with each arrow key or letter. That only browses, until Enter.
  const isBrowsing = useRef(false)
  const [browsed, setBrowsed] = useState<string>()
  useFocusAfter('.verdict p')
  const answer = (value: string): void => {
    setBrowsed(undefined)
    choose({ apiKey: value === '' ? undefined : Number(value) })
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    isBrowsing.current = !OPENING_KEYS.includes(event.key) && !event.altKey
    if (event.key !== 'Enter' || browsed === undefined) return
    event.preventDefault()
    answer(browsed)
  }
  const stopBrowsing = (): void => void (isBrowsing.current = false)
  const hasOtherChoices = Object.keys(others).length > 0
  const fitsNothing = apiKey !== undefined && !isPending && browsed === undefined
  return (
    <section className="api-question" aria-busy={isPending}>
      <h3 id={heading}>Which API are these bytes from?</h3>
      <p>A response, or a body without its header, does not say. You need not know the version.</p>
      <div className="api-answer">
        <select
          aria-labelledby={heading}
          value={browsed ?? apiKey ?? ''}
          onKeyDown={onKeyDown}
          onKeyUp={stopBrowsing}
          onPointerDown={stopBrowsing}
          onChange={({ target: { value } }) => (isBrowsing.current ? setBrowsed(value) : answer(value))}
        >
          <option value="">Choose an API</option>
          <ApiOptions />
        </select>
        {browsed !== undefined && browsed !== String(apiKey ?? '') && (
          <Button variant="line" onClick={() => answer(browsed)}>
            Decode
          </Button>
        )}
        <p role="status">
          {fitsNothing &&
            `No version of ${apiName(apiKey)} fits these bytes${hasOtherChoices ? ' and your other choices' : ''}.`}
        </p>
      </div>
      <p className="api-hint">If this is a response, you can also paste its request on the line above it.</p>
      <p className="api-hint">If only a part of the text is the message, select that part.</p>
      <p className="api-hint">For a record, an assignment or another structure, choose its format under Change.</p>
      <ValueOffer />
    </section>
  )
}
