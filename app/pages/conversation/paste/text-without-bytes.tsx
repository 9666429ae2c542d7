/** What the page says under a text that holds neither bytes nor an error message: how to get the bytes. */
import {
  describeNoBytes,
  formatInputProblem,
  formatUnderstood,
  GET_BYTES_PAGE,
  isInputProblem,
} from '../../../../codec/index.ts'
import { Phrase } from '../../../ui/phrase.tsx'
import type { InputResult } from '../../../workers/paste-types.ts'
import { WayToBytes } from './errors/way-to-bytes.tsx'

export function TextWithoutBytes({ found: { parsed } }: { readonly found: InputResult }) {
  const isAboutKafka = isInputProblem(parsed) && (parsed.client !== undefined || parsed.mentions !== undefined)
  return (
    <div className="paste-without-bytes" role="status">
      <p className="paste-remark">{describe(parsed)}</p>
      {isAboutKafka && <WayToBytes client={parsed.client ?? null} />}
      <p>
        <a href="manual/input-formats/">All input formats</a>
        {' · '}
        <a href="reference/errors/">List of errors</a>
        {!isAboutKafka && (
          <>
            <Phrase>{' · '}</Phrase>
            <a href={`manual/${GET_BYTES_PAGE}/`}>How to get the bytes</a>
          </>
        )}
      </p>
    </div>
  )
}

function describe(parsed: InputResult['parsed']): string {
  if (isInputProblem(parsed))
    return parsed.problem === 'no-bytes' ? describeNoBytes(parsed) : formatInputProblem(parsed)
  return parsed.understood ? formatUnderstood(parsed.understood).join(' ') : 'The text holds no bytes.'
}
