/** The facts of an API in one line, and what can be done with both sides together. */
import { describeLifetime, type ApiInfo } from '../../../codec/index.ts'
import { FILLING_WORDS, type Filling } from '../../document/examples.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { useEdited, useExchange, useExchangeState, useVersion } from './exchange.ts'
import { Segmented, type SegmentedOption } from '../../ui/segmented.tsx'
import { announce } from '../../ui/messages.ts'
import { HistoryButtons } from './history-buttons.tsx'
import { flexibleWords, rangeWords } from './range-words.ts'
import './facts.css'

const FILLINGS: readonly SegmentedOption<Filling>[] = [
  { value: 'smallest', label: 'Smallest' },
  { value: 'example', label: 'Example' },
]

/** Sizes are those of the bytes on the page. */
export function Facts({ api }: { api: ApiInfo }) {
  const exchange = useExchange()
  const version = useVersion()
  const request = useDocument(exchange.request, ({ bytes }) => bytes.length)
  const response = useDocument(exchange.response, ({ bytes }) => bytes.length)
  const filling = useExchangeState((state) => state.filling)
  const isEdited = [useEdited('request'), useEdited('response')].includes(true)
  const headers = `v${api.requestHeaderVersion(version)} / v${api.responseHeaderVersion(version)}`
  const facts: readonly (readonly [name: string, value: string])[] = [
    ['API key', String(api.apiKey)],
    ['Encoded at', `v${version}`],
    ['Kafka', describeLifetime(api.apiKey, version)],
    ['Flexible versions', flexibleWords(api.flexible, api.versions)],
    ['Headers', headers],
    ['Versions', rangeWords(api.versions)],
    ['Sizes', `${request.toLocaleString('en')} and ${response.toLocaleString('en')} bytes`],
  ]
  return (
    <section className="facts" aria-label={`Facts about ${api.name}`}>
      <dl>
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <div className="history-place">
        <HistoryButtons />
      </div>
      <Segmented
        label="Values of both sides"
        options={FILLINGS}
        value={isEdited ? undefined : filling}
        onChange={(next) => {
          exchange.begin(next)
          announce(`Both sides are ${FILLING_WORDS[next]}`)
        }}
      />
    </section>
  )
}
