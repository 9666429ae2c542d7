/** The facts of an API in one line. */
import { formatNumber } from '../../../codec/index.ts'
import type { ApiInfo } from '../../../codec/index.ts'
import { useDocument } from '../../document/shown-bytes.ts'
import { useExchange, useVersion } from './exchange.ts'
import { flexibleWords, rangeWords } from '../../text/range-words.ts'

/** Sizes are those of the bytes on the page. */
export function Facts({ api }: { readonly api: ApiInfo }) {
  const exchange = useExchange()
  const version = useVersion()
  const request = useDocument(exchange.request, ({ bytes }) => bytes.length)
  const response = useDocument(exchange.response, ({ bytes }) => bytes.length)
  const facts: readonly (readonly [name: string, value: string])[] = [
    ['API key', String(api.apiKey)],
    ['Versions', rangeWords(api.versions)],
    ['Flexible', flexibleWords(api.flexible, api.versions)],
    ['Headers', `request v${api.requestHeaderVersion(version)}, response v${api.responseHeaderVersion(version)}`],
    ['Sizes', `request ${formatNumber(request)} bytes, response ${formatNumber(response)}`],
  ]
  return (
    <div className="facts" role="group" aria-label={`Facts about ${api.name}`}>
      <dl>
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  )
}
