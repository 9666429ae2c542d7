/** A text can have both frames and error messages. The explanations need the room of the frames, so the page shows one of the two. */
import { useState } from 'react'
import { formatCount, ranksBelowErrors } from '../../../../../codec/index.ts'
import { Button } from '../../../../ui/button.tsx'
import type { InputResult } from '../../../../workers/paste-types.ts'

interface ErrorChoice {
  readonly areShown: boolean
  readonly show: (areShown: boolean) => void
}

/** Until the user chooses, an error ranks above bytes that are only a guess. A choice holds while the errors stay the same. */
export function useErrorsBesideFrames(found: InputResult | null | undefined): ErrorChoice {
  const names = found?.frames.length ? found.explanation?.answers.map(({ name }) => name).join() : undefined
  const [choice, setChoice] = useState<{ names: string | undefined; areShown: boolean }>()
  const areGuesses = found?.frames.every(ranksBelowErrors)
  return {
    areShown: names !== undefined && (choice?.names === names ? choice.areShown : areGuesses === true),
    show: (areShown) => setChoice({ names, areShown }),
  }
}

const MAX_NAMED_ERRORS = 3

export function ErrorsBesideFrames({ found, areShown, show }: ErrorChoice & { readonly found: InputResult }) {
  if (!found.explanation || found.frames.length === 0) return null
  const { answers, omitted } = found.explanation
  const count = answers.length + omitted
  const named = answers.slice(0, MAX_NAMED_ERRORS).map(({ name, line }) => `${name} (line ${line})`)
  const errors = `${formatCount(count, 'error message')}: ${named.join(', ')}${count > named.length ? ' and others' : ''}`
  return (
    <p className="paste-line">
      The text also has {areShown ? 'bytes' : errors}.
      <Button variant="line" onClick={() => show(!areShown)}>
        {areShown ? 'Show the bytes' : 'Explain errors'}
      </Button>
    </p>
  )
}
