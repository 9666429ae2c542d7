/** The explanation of an error message: of the selected one on the decode page, and of each in the overview of a pasted log. */
import { type ComponentType, useMemo, useState } from 'react'
import steps from 'virtual:thumbnails/steps'
import {
  type AnswerCause,
  CLIENT_LABELS,
  type ErrorAnswer,
  type TextExplanation,
  formatCount,
  formatNumber,
  type KafkaClient,
  loadExplainer,
  ROUTINE_LABELS,
} from '../../../../../codec/index.ts'
import type { Thumbnails } from '../../../../features/thumbnail/drawing.ts'
import { Thumbnail } from '../../../../features/thumbnail/thumbnail.tsx'
import { linkKips } from '../../../../text/kip-links.tsx'
import { Icon } from '../../../../ui/icons.tsx'
import { Phrase } from '../../../../ui/phrase.tsx'
import { useChosenClient } from './client-choice.tsx'
import { OnTheWire } from './on-the-wire.tsx'
import { WayToBytes } from './way-to-bytes.tsx'
import './error-answers.css'

interface SelectedErrorProps {
  readonly explanation: TextExplanation
  readonly index: number
  readonly hasFrames: boolean
}

export async function loadSelectedError(): Promise<ComponentType<SelectedErrorProps>> {
  const { forClient } = await loadExplainer()
  return function SelectedError({ explanation, index, hasFrames }) {
    const chosen = useChosenClient()
    const { answers, omitted } = useMemo(
      () => (chosen ? forClient(explanation, chosen) : explanation),
      [explanation, chosen],
    )
    const answer = answers[index]!
    return (
      <section className="error-answer">
        <header>
          <h2 tabIndex={-1}>
            <Phrase>
              {renderName(answer)} {answer.code !== null && <small>{`error ${answer.code}`}</small>}
            </Phrase>
          </h2>
          <Routine {...answer} />
        </header>
        <Answer answer={answer} hasFrames={hasFrames} />
        <Omitted count={omitted} />
      </section>
    )
  }
}

interface ErrorListProps {
  readonly explanation: TextExplanation
  readonly isFirstOpen: boolean
  /** Shows the first line of the answer with this index. */
  readonly onLine: (index: number) => void
}

const isRoutine = ({ routine }: ErrorAnswer): boolean => routine !== 'not-routine'

export function ErrorList({ explanation: { answers, omitted }, isFirstOpen, onLine }: ErrorListProps) {
  const [chosen, setChosen] = useState<ReadonlyMap<ErrorAnswer, boolean>>(new Map())
  const sorted = answers.toSorted((a, b) => Number(isRoutine(a)) - Number(isRoutine(b)))
  return (
    <section className="error-list" aria-labelledby="error-list-title">
      <h2 id="error-list-title">{`${formatCount(answers.length + omitted, 'error message')} in the text`}</h2>
      <ul>
        {sorted.map((answer, i) => {
          const isOpen = chosen.get(answer) ?? (isFirstOpen && i === 0)
          return (
            <li key={JSON.stringify(answer.error)}>
              <header>
                <Routine {...answer} />
                <button
                  type="button"
                  aria-expanded={isOpen}
                  onClick={() => setChosen(new Map(chosen).set(answer, !isOpen))}
                >
                  {renderName(answer)}
                </button>
                <span className="error-summary">{!isOpen && answer.meaning.split(/(?<=\.) (?=[A-Z])/)[0]}</span>
                <span className="error-lines">
                  <Phrase>{answer.count > 1 && `${formatCount(answer.count, 'line')}, first in `}</Phrase>
                  <button
                    type="button"
                    onClick={() => onLine(answers.indexOf(answer))}
                  >{`line ${formatNumber(answer.line)}`}</button>
                </span>
                <Icon name={isOpen ? 'up' : 'down'} size={12} />
              </header>
              {isOpen && <Answer answer={answer} hasFrames />}
            </li>
          )
        })}
      </ul>
      <Omitted count={omitted} />
    </section>
  )
}

const renderName = ({ name, code }: ErrorAnswer) => (code === null ? name : <code>{name}</code>)

const Routine = ({ routine }: ErrorAnswer) => (
  <span className="error-routine" data-routine={routine}>
    {ROUTINE_LABELS[routine]}
  </span>
)

const Omitted = ({ count }: { readonly count: number }) =>
  count > 0 && <p>{`The text has ${formatCount(count, 'more error')}, which are not explained.`}</p>

interface AnswerProps {
  readonly answer: ErrorAnswer
  readonly hasFrames: boolean
}

const isAboutSize = ({ name, condition }: ErrorAnswer): boolean =>
  name === 'MESSAGE_TOO_LARGE' || name === 'RECORD_LIST_TOO_LARGE' || condition === 'record-too-large'

/** That page does not know how KafkaJS and kafka-python count. */
const linkToRecordSize = (client: KafkaClient | null): string =>
  `reference/record-size/${client === null || client.startsWith('kafka') ? '' : `#1.client=${client}`}`

function Answer({ answer, hasFrames }: AnswerProps) {
  const { name, code, meaning, client, causes, place, story } = answer
  return (
    <div className="error-body">
      <div>
        <Phrase as="p" className="error-meaning">
          {linkKips(meaning)}
          {code !== null && (
            <>
              {' '}
              <a href={`reference/errors/#${name}`}>More in the reference</a>
            </>
          )}
        </Phrase>
        {isAboutSize(answer) && (
          <p>
            <a href={linkToRecordSize(client)}>Find the largest value that fits</a>
          </p>
        )}
        {causes.length > 0 && <Causes causes={causes} client={client} />}
        {!hasFrames && (
          <>
            <h3>To see what really happened, get the bytes</h3>
            <WayToBytes client={client} answer={answer} />
          </>
        )}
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
                <a href={story.href}>{story.title}</a> <small>{`Step ${story.step}`}</small>
              </p>
            </section>
          )}
        </div>
      )}
    </div>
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
              <Phrase as="p">
                {linkKips(detail)}
                {clue !== undefined && (
                  <>
                    {' '}
                    Look for <code>{clue}</code> in the log.
                  </>
                )}
              </Phrase>
            </td>
            {owners.length > 0 && (
              <td>
                {settings.map((setting) => (
                  <Setting key={`${setting.owner} ${setting.name}`} {...setting} />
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
    <Phrase as="p">
      {owner !== 'client' && `This is a setting of the ${owner}. `}
      {value !== undefined && `The default is ${value}.`}
    </Phrase>
  </div>
)
