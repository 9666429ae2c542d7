/** Links to the steps of stories that explain an API, an error or a finding. */
import { Fragment } from 'react'
import { Phrase } from '../ui/phrase.tsx'
import { stepsExplaining } from './stories.ts'

interface ExplainedInProps {
  /** An API's or error's name, or a finding's code. */
  readonly name: string
  /** Where there is little room: one short link, to the first story. */
  readonly isBrief?: boolean
}

export function ExplainedIn({ name, isBrief = false }: ExplainedInProps) {
  const steps = stepsExplaining(name)
  if (steps.length === 0) return null
  if (isBrief) return <a href={steps[0]!.href}>See it in a story.</a>
  return (
    <Phrase as="span">
      See it happen:{' '}
      {steps.map(({ href, place, title }, i) => (
        <Fragment key={href}>
          {i > 0 && '; '}
          <a href={href} title={title}>
            {place}
          </a>
        </Fragment>
      ))}
      .
    </Phrase>
  )
}
