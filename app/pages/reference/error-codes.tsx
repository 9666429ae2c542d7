/** All error codes: what each means, and APIs that return it. */
import type { MeaningValue } from '../../../codec/index.ts'
import { placesOf } from '../../features/search/error-places.ts'
import type { SearchIndex } from '../../features/search/search-index.ts'
import { ExplainedIn } from '../../text/explained-in.tsx'
import { linkKips } from '../../text/kip-links.tsx'
import { useIsTakenOver } from '../../ui/use-is-taken-over.ts'
import { Entry } from './entry.tsx'
import { describeCause } from './error-causes.ts'
import { ErrorRules } from './error-rules.tsx'

/** `UnknownTopicIdException` is that of UNKNOWN_TOPIC_ID. */
const exceptionOf = ({ name, exception }: MeaningValue): string =>
  exception ??
  `${name
    .replace(/_EXCEPTION$/, '')
    .toLowerCase()
    .replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase())}Exception`

export function ErrorCodes(index: SearchIndex) {
  // This is the largest page, so its HTML leaves the tooltips to the script.
  const isHydrated = useIsTakenOver()
  return (
    <>
      <nav className="reference-codes" aria-label="Error codes by number">
        {index.errors.map(([code, { name }]) => (
          <a key={code} href={`reference/errors/#${name}`} title={isHydrated ? name : undefined}>
            {code}
          </a>
        ))}
      </nav>
      <ErrorEntries {...index} />
    </>
  )
}

function ErrorEntries({ errors, fields }: SearchIndex) {
  return errors.map(([code, meaning]) => {
    const { name, about, retriable, formerly } = meaning
    const places = placesOf(name, fields)
    const cause = describeCause(name, places)
    return (
      <Entry key={code} page="errors" id={name} title={`${code} ${name}`}>
        <p>
          {linkKips(`${about ?? ''} `)}
          {code !== 0 && <b>{retriable ? 'Retriable.' : 'Not retriable.'}</b>} <ExplainedIn name={name} isBrief />
        </p>
        {cause !== undefined && <p>{linkKips(cause)}</p>}
        <ErrorRules error={name} />
        <p className="reference-links">
          {code <= 0
            ? 'Any response with an error code can have it.'
            : places.length > 0
              ? 'Known to occur in:'
              : 'No API of Kafka 4.4 is known to put it on the wire.'}
          {places.map(({ api, href }) => (
            <a key={api.apiKey} href={href}>
              {api.name}
            </a>
          ))}
        </p>
        {code !== 0 && (
          <p className="reference-note">
            The Java exception is <code>{exceptionOf(meaning)}</code>.
            {formerly !== undefined && ` Its old name is ${formerly}.`}
          </p>
        )}
      </Entry>
    )
  })
}
