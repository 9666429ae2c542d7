/** All error codes: what each means, and APIs that return it. */
import type { MeaningValue } from '../../../codec/index.ts'
import { placesOf } from '../../shell/search/error-places.ts'
import type { SearchIndex } from '../../shell/search/search-index.ts'
import { linkKips } from '../../text/kip-links.tsx'
import { Entry } from './entry.tsx'

/** `UnknownTopicIdException` is that of UNKNOWN_TOPIC_ID. */
const exceptionOf = ({ name, exception }: MeaningValue): string =>
  exception ??
  `${name
    .replace(/_EXCEPTION$/, '')
    .toLowerCase()
    .replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase())}Exception`

export function ErrorCodes({ errors, fields }: SearchIndex) {
  return errors.map(([code, meaning]) => {
    const { name, about, retriable, formerly } = meaning
    const places = placesOf(name, fields)
    const usual = places.find(({ why }) => why !== undefined)
    return (
      <Entry key={code} page="errors" id={name} title={`${code} ${name}`}>
        <p>
          {linkKips(about)} {code !== 0 && <b>{retriable ? 'Retriable.' : 'Not retriable.'}</b>}
        </p>
        {usual && (
          <p>
            Usual cause in {usual.api.name}: {linkKips(usual.why)}
          </p>
        )}
        <p className="reference-links">
          {code <= 0
            ? 'Any response with an error code can have it.'
            : places.length > 0
              ? 'Returned by, among others:'
              : 'Not typical of any one API.'}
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
