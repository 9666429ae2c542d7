/** One answer for each distinct error message of a text. */
import { type ComponentType, useMemo } from 'react'
import steps from 'virtual:thumbnails/steps'
import {
  type AnswerCause,
  CLIENT_LABELS,
  type ErrorAnswer,
  type TextExplanation,
  formatCount,
  type KafkaClient,
  loadExplainer,
  ROUTINE_LABELS,
} from '../../../../../codec/index.ts'
import type { Thumbnails } from '../../../../features/thumbnail/drawing.ts'
import { Thumbnail } from '../../../../features/thumbnail/thumbnail.tsx'
import { linkKips } from '../../../../text/kip-links.tsx'
import { Icon } from '../../../../ui/icons.tsx'
import { useClientWhileShown } from './client-choice.tsx'
import { OnTheWire } from './on-the-wire.tsx'
import { WayToBytes } from './way-to-bytes.tsx'
import './error-answers.css'

export async function loadErrorAnswers(): Promise<ComponentType<{ readonly explanation: TextExplanation }>> {
  const { forClient } = await loadExplainer()
  return function ErrorAnswers({ explanation }) {
    const chosen = useClientWhileShown()
    const { answers, client, omitted } = useMemo(
      () => (chosen ? forClient(explanation, chosen) : explanation),
      [explanation, chosen],
    )
    const firstOpen = answers.find(({ routine }) => routine === 'not-routine') ?? answers[0]
    return (
      <div className="error-answers">
        {answers.map((answer, index) => (
          <Answer
            key={JSON.stringify(answer.error)}
            answer={answer}
            number={answers.length > 1 ? index + 1 : undefined}
            client={client}
            isOpen={answer === firstOpen}
          />
        ))}
        {omitted > 0 && <p>The text has {formatCount(omitted, 'more error')}, which are not explained.</p>}
      </div>
    )
  }
}

interface AnswerProps {
  readonly answer: ErrorAnswer
  readonly number: number | undefined
  readonly client: KafkaClient | null
  readonly isOpen: boolean
}

function Answer({ answer, number, client, isOpen }: AnswerProps) {
  const { name, code, routine, count, meaning, causes, place, story } = answer
  return (
    <details className="error-answer" data-routine={routine} open={isOpen}>
      <summary>
        {number !== undefined && <span className="error-number">{number}</span>}
        <h2>
          {code === null ? name : <code>{name}</code>}{' '}
          <small>
            {code === null ? 'no error code' : `error ${code}`}
            {count > 1 && `, in ${formatCount(count, 'line')}`}
          </small>
        </h2>
        <span className="error-routine">{ROUTINE_LABELS[routine]}</span>
        <span className="error-summary">{meaning.split(/(?<=\.) (?=[A-Z])/)[0]}</span>
        <Icon name="down" />
      </summary>
      <div className="error-body">
        <div>
          <p className="error-meaning">
            {linkKips(meaning)}
            {code !== null && (
              <>
                {' '}
                <a href={`reference/errors/#${name}`}>More in the reference</a>
              </>
            )}
          </p>
          {causes.length > 0 && <Causes causes={causes} client={client} />}
          <h3>To see what really happened, get the bytes</h3>
          <WayToBytes client={client} />
        </div>
        {(place ?? story) && (
          <div className="error-aside">
            {place && code !== null && <OnTheWire place={place} code={code} />}
            {story && (
              <section>
                <h3>
                  See it happen <small>in a recording</small>
                </h3>
                <Thumbnail drawings={(steps as Thumbnails)[story.href]} />
                <p>
                  <a href={story.href}>{story.title}</a> <small>Step {story.step}</small>
                </p>
              </section>
            )}
          </div>
        )}
      </div>
    </details>
  )
}

function Causes({ causes, client }: { readonly causes: readonly AnswerCause[]; readonly client: KafkaClient | null }) {
  const owners = causes.flatMap(({ settings }) => settings.map(({ owner }) => owner))
  const ofClient = client ? `Setting in ${CLIENT_LABELS[client]}` : 'Setting, as Java calls it'
  return (
    <table className="error-causes">
      <thead>
        <tr>
          <th scope="col">{causes.length > 1 ? 'Usual causes' : 'Usual cause'}</th>
          {owners.length > 0 && <th scope="col">{owners.includes('client') ? ofClient : 'Setting'}</th>}
        </tr>
      </thead>
      <tbody>
        {causes.map(({ title, detail = '', clue, settings }) => (
          <tr key={title}>
            <td>
              <b>{title}</b>
              <p>
                {linkKips(detail)}
                {clue !== undefined && (
                  <>
                    {' '}
                    Look for <code>{clue}</code> in the log.
                  </>
                )}
              </p>
            </td>
            {owners.length > 0 && (
              <td>
                {settings.map((setting) => (
                  <Setting key={setting.reference} {...setting} />
                ))}
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

const Setting = ({ name, reference, owner, default: value }: AnswerCause['settings'][number]) => (
  <div>
    <a href={`reference/settings/#${reference}`}>
      <code>{name}</code>
    </a>
    <p>
      {owner !== 'client' && `Of the ${owner}. `}
      {value !== undefined && `The default is ${value}.`}
    </p>
  </div>
)
