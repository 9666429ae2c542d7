/** All settings that our texts name: what each does, its default, the fields that it fills, and the errors that it explains. */
import {
  apiHelp,
  getApi,
  getErrorGuide,
  listApis,
  listClientSettings,
  listDefinitions,
  settingIn,
  type SettingDefinition,
} from '../../../codec/index.ts'
import { defaultVersion } from '../../routing/route-of.ts'
import { exampleHref } from '../../features/search/concepts.ts'
import type { SearchIndex } from '../../features/search/search-index.ts'
import { listOtherNames } from '../../features/search/search-settings.ts'
import { ExplainedIn } from '../../text/explained-in.tsx'
import { linkKips } from '../../text/kip-links.tsx'
import { SETTINGS_BY_OWNER } from '../../text/reference/settings.ts'
import { termId } from '../../text/reference/glossary.ts'
import { RecordSizeLink, ReferenceEntry } from './entry.tsx'

const SIZE_LIMITS = /^(?:max\.request\.size|max\.message\.bytes|message\.max\.bytes)$/

/** For each setting, the errors whose texts name it. */
function indexErrors({ errors }: SearchIndex): Map<string, Set<string>> {
  const texts = [
    ...errors.map(([code]) => {
      const { name, meaning, causes } = getErrorGuide(code)!
      return { name, why: [meaning, ...causes.flatMap(({ settings = [] }) => settings)].join(' ') }
    }),
    ...listApis().flatMap(({ apiKey }) => apiHelp(apiKey).errors),
  ]
  const mentions = new Map<string, Set<string>>()
  for (const { name, why } of texts)
    for (const word of why.match(/[a-z]+(?:\.[a-z]+)+/g) ?? [])
      mentions.set(word, (mentions.get(word) ?? new Set()).add(name))
  return mentions
}

const SENT_TITLE = 'Sent in requests'

export function Settings(index: SearchIndex) {
  const sent = [...new Set(listClientSettings().map(({ config }) => config))].sort()
  const mentions = indexErrors(index)
  return (
    <>
      <p className="reference-links">
        {[...Object.keys(SETTINGS_BY_OWNER), SENT_TITLE].map((title) => (
          <a key={title} href={`reference/settings/#${termId(title)}`}>
            {title}
          </a>
        ))}
      </p>
      {Object.entries(SETTINGS_BY_OWNER).map(([title, settings]) => (
        <ReferenceEntry key={title} page="settings" id={termId(title)} title={title}>
          <dl className="reference-settings">
            {Object.entries<string>(settings).map(([name, about]) => (
              <div key={name} id={name} tabIndex={-1}>
                <dt>
                  <a translate="no" href={`reference/settings/#${name}`}>
                    {name}
                  </a>
                </dt>
                <dd>
                  <p>
                    {linkKips(about)} <ExplainedIn name={name} isBrief />
                    {SIZE_LIMITS.test(name) && <RecordSizeLink />}
                    {name === 'partitioner.class' && (
                      <a href="reference/partitioner/">Which partition does a key go to?</a>
                    )}
                  </p>
                  <Definition name={name} />
                  <OtherClients name={name} />
                  <Links name={name} errors={[...(mentions.get(name) ?? [])]} />
                </dd>
              </div>
            ))}
          </dl>
        </ReferenceEntry>
      ))}
      <ReferenceEntry page="settings" id={termId(SENT_TITLE)} title={SENT_TITLE}>
        <p>These settings fill a field of a request, so a capture shows their values.</p>
        <p className="reference-links">
          {sent.map((name) => (
            <a key={name} translate="no" href={`reference/settings/#${name}`}>
              {name}
            </a>
          ))}
        </p>
      </ReferenceEntry>
    </>
  )
}

const OWNER_PHRASES: Readonly<Partial<Record<SettingDefinition['owner'], string>>> = {
  admin: 'In the admin client',
  topic: 'For a topic',
  broker: 'On a broker',
}

/** `5 minutes (300000)`: for people, and as it is written in a config. */
function formatDefault({ default: text, value }: SettingDefinition): string {
  const isReworded = value !== undefined && /^\d+$/.test(value) && !text.replaceAll(',', '').startsWith(value)
  return isReworded ? `${text} (${value})` : text
}

const formatAllowed = ({ allowed }: SettingDefinition): string => (allowed === undefined ? '' : ` Allowed: ${allowed}.`)

/** The definition of the setting's main owner, and the defaults of those that differ from it. */
function Definition({ name }: { readonly name: string }) {
  const [main, ...others] = listDefinitions(name)
  if (!main) return null
  const differing = others
    .filter(({ owner, value }) => owner in OWNER_PHRASES && value !== main.value)
    .filter(({ value }, i, all) => all.findIndex((other) => other.value === value) === i)
  return (
    <p className="reference-definition">
      {main.default === 'required' ? <b>Required.</b> : <b>{`Default: ${formatDefault(main)}.`}</b>}
      {` Type: ${main.type}${main.unit === undefined ? '' : `, in ${main.unit}`}.${formatAllowed(main)}`}
      {differing
        .map(
          (other) =>
            ` ${OWNER_PHRASES[other.owner]!}: ${formatDefault(other)}.${other.allowed === main.allowed ? '' : formatAllowed(other)}`,
        )
        .join('')}
    </p>
  )
}

/** Other clients' names for the setting, and librdkafka's default if it is not Java's. */
function OtherClients({ name }: { readonly name: string }) {
  const [java, librdkafka] = [settingIn('java', name), settingIn('librdkafka', name)]
  const hasOwnDefault =
    java !== undefined && librdkafka?.default !== undefined && !isSameDefault(java.default, librdkafka.default)
  const others = listOtherNames(name).map(([client, other]) => `${other} in ${client}`)
  const sentences = [
    hasOwnDefault &&
      `Default${librdkafka.name === name ? '' : ` of ${librdkafka.name}`} in librdkafka: ${librdkafka.default}.`,
    others.length > 0 && `Closest in other clients: ${others.join(', ')}.`,
  ].filter(Boolean)
  return sentences.length > 0 && <p className="reference-note">{sentences.join(' ')}</p>
}

/** librdkafka writes PLAINTEXT in lower case, and acks=all as -1. */
const isSameDefault = (java: string | undefined, librdkafka: string): boolean =>
  java?.toLowerCase() === librdkafka.toLowerCase() || (java === 'all' && librdkafka === '-1')

function Links({ name, errors }: { readonly name: string; readonly errors: readonly string[] }) {
  const fields = listClientSettings().filter(({ config }) => config === name)
  return (
    <>
      {fields.length > 0 && (
        <p className="reference-links">
          Sent in:
          {fields.map(({ api, path }) => {
            const [part, ...names] = path.replaceAll('[0]', '').split('.')
            return (
              <a key={api} translate="no" href={exampleHref({ api, path, version: defaultVersion(getApi(api)!) })}>
                {`${part === 'header' ? 'Every request header' : api}: ${names.slice(-2).join('.')}`}
              </a>
            )
          })}
        </p>
      )}
      {errors.length > 0 && (
        <p className="reference-links">
          {errors.map((error) => (
            <a key={error} translate="no" href={`reference/errors/#${error}`}>
              {error}
            </a>
          ))}
        </p>
      )}
    </>
  )
}
