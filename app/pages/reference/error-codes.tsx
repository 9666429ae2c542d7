/** All error codes: what each means, its usual causes, and the APIs that return it. */
import { BROKER_RULES, getErrorGuide, type MeaningValue, ROUTINE_LABELS, shortenList } from '../../../codec/index.ts'
import { findOccurrences } from '../../features/search/error-occurrences.ts'
import type { SearchIndex } from '../../features/search/search-index.ts'
import { ExplainedIn } from '../../text/explained-in.tsx'
import { linkKips } from '../../text/kip-links.tsx'
import { useIsHydrated } from '../../ui/use-is-hydrated.ts'
import { RecordSizeLink, ReferenceEntry } from './entry.tsx'
import { ErrorCauses } from './error-causes.tsx'

const MAX_UNFOLDED_RULES = 12
const MAX_APIS = 3
const SIZE_ERRORS = ['MESSAGE_TOO_LARGE', 'RECORD_LIST_TOO_LARGE']

/** Mistakes in a batch's bytes, which the decoder finds without a rule. */
const MALFORMED_BATCHES: Readonly<Record<string, string>> = {
  CORRUPT_MESSAGE: 'A batch needs the right CRC, a known magic, and a batchLength that covers its header.',
  INVALID_RECORD: 'A batch must be complete, and its record lengths and record count must be correct.',
  UNKNOWN_SERVER_ERROR: 'A batch needs a known codec and intact compressed data.',
}

/** The broker rules that lead to an error: each rule's sentence, with the APIs that it applies to. */
function listRules(error: string): Map<string, Set<string>> {
  const rules = new Map<string, Set<string>>()
  if (error in MALFORMED_BATCHES) rules.set(MALFORMED_BATCHES[error]!, new Set(['Produce']))
  for (const { reaction, otherError, sentence, fields, setting } of BROKER_RULES) {
    if (reaction !== error && otherError !== error) continue
    const names = [...new Set(fields.map((field) => /(\w+)\W*$/.exec(field)![1]!))]
    const rule = sentence.replace('$', new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(names))
    const text = setting === undefined ? rule : `${rule} By default, ${setting}.`
    rules.set(text, new Set([...(rules.get(text) ?? []), ...fields.map((field) => field.split('.')[0]!)]))
  }
  return rules
}

function ErrorRules({ error }: { readonly error: string }) {
  const rules = [...listRules(error)]
  const isUnfolded = rules.length <= MAX_UNFOLDED_RULES
  // Like the tooltips below, the APIs of a folded list stay out of the HTML.
  const showsApis = useIsHydrated() || isUnfolded
  if (rules.length === 0) return null
  return (
    <details className="reference-rules" open={isUnfolded}>
      <summary>{`${rules.length} ${rules.length === 1 ? 'rule leads' : 'rules lead'} to this error`}</summary>
      <ul>
        {rules.map(([sentence, apis]) => (
          <li key={sentence}>
            {`${sentence} `}
            {showsApis && <small translate="no">{shortenList([...apis], MAX_APIS)}</small>}
          </li>
        ))}
      </ul>
    </details>
  )
}

/** The name of an error's Java exception: `UnknownTopicIdException` for UNKNOWN_TOPIC_ID. */
const exceptionOf = ({ name, exception }: MeaningValue): string =>
  exception ??
  `${name
    .replace(/_EXCEPTION$/, '')
    .toLowerCase()
    .replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase())}Exception`

export function ErrorCodes(index: SearchIndex) {
  // This is the largest page, so the tooltips are added after hydration and stay out of its HTML.
  const isHydrated = useIsHydrated()
  return (
    <>
      <p id="retriable">
        <b>Retriable</b> is Kafka’s own flag: the same request can succeed later, perhaps at another broker. An error
        that is not retriable need not be fatal, since a client may recover with a different request, such as by joining
        its group again. <b>Routine</b> errors occur in a healthy cluster and need no action unless they persist.
      </p>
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

function ErrorEntries({ errors }: SearchIndex) {
  return errors.map(([code, value]) => {
    const { formerly } = value
    const { name, meaning, routine, isRetriable, onlyOlder, causes, api: usualApi } = getErrorGuide(code)!
    const occurrences = findOccurrences(name).toSorted(
      (a, b) => Number(b.api.name === usualApi) - Number(a.api.name === usualApi),
    )
    return (
      <ReferenceEntry key={code} page="errors" id={name} title={`${code} ${name}`}>
        <p>
          {linkKips(`${meaning} `)}
          {code !== 0 && <b>{`${ROUTINE_LABELS[routine]}. ${isRetriable ? 'Retriable.' : 'Not retriable.'}`}</b>}{' '}
          <ExplainedIn name={name} isBrief />
          {SIZE_ERRORS.includes(name) && <RecordSizeLink />}
        </p>
        {onlyOlder !== undefined && (
          <p>
            <b>Only older releases return this error.</b> {linkKips(onlyOlder)}
          </p>
        )}
        {code !== 0 && <ErrorCauses causes={causes} />}
        <ErrorRules error={name} />
        <p className="reference-links">
          {code <= 0
            ? 'This error can occur in any response that has an error code.'
            : occurrences.length > 0
              ? 'Known to occur in:'
              : 'No API of Kafka 4.4 is known to return this error.'}
          {occurrences.map(({ api, href }) => (
            <a key={api.apiKey} translate="no" href={href}>
              {api.name}
            </a>
          ))}
        </p>
        {code !== 0 && (
          <p className="reference-note">
            The Java exception is <code>{exceptionOf(value)}</code>.
            {formerly !== undefined && ` Its old name is ${formerly}.`}
          </p>
        )}
      </ReferenceEntry>
    )
  })
}
