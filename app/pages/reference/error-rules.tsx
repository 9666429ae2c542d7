/** The rules of the verdict that lead to an error code. */
import { BROKER_RULES, shortenList } from '../../../codec/index.ts'

const MAX_UNFOLDED = 12
const MAX_APIS = 3

/** Mistakes in a batch's bytes, which the decoder finds without a rule. */
const MALFORMED_BATCHES: Readonly<Record<string, string>> = {
  CORRUPT_MESSAGE: 'A batch needs the right CRC, a known magic, and a batchLength that covers its header.',
  INVALID_RECORD: 'A batch must be complete, with right record lengths and the right record count.',
  UNKNOWN_SERVER_ERROR: 'A batch needs a known codec and intact compressed data.',
}

/** Each sentence with the APIs that it holds for. */
function listRules(error: string): Map<string, Set<string>> {
  const rules = new Map<string, Set<string>>()
  if (error in MALFORMED_BATCHES) rules.set(MALFORMED_BATCHES[error]!, new Set(['Produce']))
  for (const { reaction, otherError, sentence, fields } of BROKER_RULES) {
    if (reaction !== error && otherError !== error) continue
    const names = [...new Set(fields.map((field) => /(\w+)\W*$/.exec(field)![1]!))]
    const text = sentence.replace('$', new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(names))
    rules.set(text, new Set([...(rules.get(text) ?? []), ...fields.map((field) => field.split('.')[0]!)]))
  }
  return rules
}

export function ErrorRules({ error }: { readonly error: string }) {
  const rules = [...listRules(error)]
  if (rules.length === 0) return null
  return (
    <details className="reference-rules" open={rules.length <= MAX_UNFOLDED}>
      <summary>{`${rules.length} ${rules.length === 1 ? 'rule leads' : 'rules lead'} to this error`}</summary>
      <ul>
        {rules.map(([sentence, apis]) => (
          <li key={sentence}>
            {`${sentence} `}
            <small>{shortenList([...apis], MAX_APIS)}</small>
          </li>
        ))}
      </ul>
    </details>
  )
}
