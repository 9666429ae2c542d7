/** The facts of an API in one line, and what can be done with both sides together. */
import { describeLifetime, type ApiInfo } from '../../../codec/index.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { useExchange, useVersion } from './exchange.ts'
import { flexibleWords, rangeWords } from './range-words.ts'
import './facts.css'

/** Sizes are those of the bytes on the page. */
export function Facts({ api }: { api: ApiInfo }) {
  const exchange = useExchange()
  const version = useVersion()
  const request = useDocument(exchange.request, ({ bytes }) => bytes.length)
  const response = useDocument(exchange.response, ({ bytes }) => bytes.length)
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
    </section>
  )
}
