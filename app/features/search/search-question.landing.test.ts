import { beforeAll, describe, expect, it } from 'vitest'
import { listApis } from '../../../codec/index.ts'
import { sweep } from '../../../codec/testdata/levels.ts'
import { KIPS } from './kips.ts'
import { searchAll } from './search-all.ts'
import { loadSearchIndex, type SearchIndex } from './search-index.ts'

let index: SearchIndex
beforeAll(async () => void (index = await loadSearchIndex()))

const listLeading = (query: string): string[] =>
  searchAll(query, index).flatMap(({ kind, name, isBeforeText }) =>
    isBeforeText && kind !== 'lesson' ? `${kind} ${name}` : [],
  )

const SENTENCES = [
  '_?',
  'what does _ mean',
  'Hi! Our nightly job stumbles over _, since Tuesday.',
  'I cannot make sense of “_”; any idea?',
  '_: is that bad for my 3 services?',
  'who needs it (_), and what for?!',
]

/** Each name goes into one of the sentences, in turn. */
function listMisses(cases: readonly (readonly [typed: string, expected: string])[]): string[] {
  return sweep(cases).flatMap(([typed, expected], i) => {
    const question = SENTENCES[i % SENTENCES.length]!.replace('_', typed)
    return listLeading(question)[0] === expected ? [] : question
  })
}

describe('a question leads with', () => {
  it('each error, by its code and its name', () => {
    const cases = index.errors.flatMap(([code, { name }]) =>
      [`error ${code}`, `error_code=${code}`, `code #${code}`, `a ${code} error`, `error ${name}`].map(
        (typed) => [typed, `error ${name}`] as const,
      ),
    )
    expect(listMisses(cases)).toEqual([])
  })

  it('each API, by its key and its name', () => {
    const cases = listApis().flatMap(({ apiKey, name }) =>
      [`API key ${apiKey}`, `apiKey: ${apiKey}`, `key ${apiKey}`, name, `a ${name.toLowerCase()} request`].map(
        (typed) => [typed, `api ${name}`] as const,
      ),
    )
    expect(listMisses(cases)).toEqual([])
  })

  it('each field', () => {
    const names = [...new Set(index.fields.map(({ name }) => name))]
    const cases = names.flatMap((name) =>
      [`the ${name} field`, ...(/[a-z][A-Z]/.test(name) ? [name] : [])].map(
        (typed) => [typed, `field ${name}`] as const,
      ),
    )
    expect(listMisses(cases)).toEqual([])
  })

  it('each KIP', () => {
    const cases = KIPS.flatMap(({ kip }) =>
      [`KIP-${kip}`, `kip ${kip}`, `Kip${kip}`].map((typed) => [typed, `kip KIP-${kip}`] as const),
    )
    expect(listMisses(cases)).toEqual([])
  })
})

it.each([
  ['is error -1 retriable?', ['error UNKNOWN_SERVER_ERROR']],
  ['the error code is 0x1b, why?', ['error REBALANCE_IN_PROGRESS']],
  ['why does Heartbeat give error 27 to 3 consumers', ['error REBALANCE_IN_PROGRESS', 'api Heartbeat']],
  ['can key 18 return error 35?', ['error UNSUPPORTED_VERSION', 'api ApiVersions']],
  ['acks=all gives me error 19, why?', ['page acks', 'error NOT_ENOUGH_REPLICAS']],
  ['why is request.maxWaitMs ignored', ['field MaxWaitMs']],
  ['I got error 27.What now?', ['error REBALANCE_IN_PROGRESS']],
  ['my correlation_id comes back wrong', ['concept Correlation id']],
  ['my app sets max_wait_ms too low', ['field MaxWaitMs']],
  ['what is the session epoch used for?', ['field SessionEpoch']],
  ['should I raise linger.ms, or not?', ['page linger.ms']],
  ['what is a tombstone?', ['concept Tombstone']],
  ["what's fetch?", ['api Fetch']],
  ['Why did I get errors 6 and 7?', ['error NOT_LEADER_OR_FOLLOWER', 'error REQUEST_TIMED_OUT']],
  ['is it key 0, 1 or 3?', ['api Produce', 'api Fetch', 'api Metadata']],
  ['I have error 27 and 3 consumers', ['error REBALANCE_IN_PROGRESS']],
  ['which api has the number 18', ['api ApiVersions']],
  ['which error has the number 27', ['error REBALANCE_IN_PROGRESS']],
  ['does API key 3 list my partitions?', ['api Metadata']],
  ['which api has 18 versions', []],
  ['My record has key 3, which partition gets it?', []],
  ['where do messages with the keys 1 and 2 go', []],
  ['I have 27 partitions and get an error', []],
  ['what is 27', []],
  ['why does a fetch wait 5 s with 3 brokers', []],
  ['which offset does a new consumer start from?', []],
  ['Offset gaps appear in my topic', []],
  ['what does exit code 1 mean', []],
  ['where does record key 42 go', []],
  ['a partition 3 error in Kafka 3.6', []],
  ['what does error 3.5 mean', []],
  ['what does error 9999 mean', []],
])('“%s” leads with %j', (question, expected) => {
  expect(listLeading(question)).toEqual(expected)
})

it.each([
  ['What is the TopicId in a Metadata response?', /^api\/Metadata\/.*side=response.*TopicId$/],
  ['what is MaxBytes in sharefetch good for', /^api\/ShareFetch\/.*MaxBytes$/],
  ['what is new in Metadata version 12?', /^api\/Metadata\/\?v=12&/],
  ['fetch v12 response', /^api\/Fetch\/\?v=12&.*side=response$/],
  ['what is in a Metadata v9 response?', /^api\/Metadata\/\?v=9&.*side=response$/],
  ['show me a fetch response, please', /^api\/Fetch\/.*side=response$/],
])('“%s” opens the message that it names', (question, href) => {
  expect(searchAll(question, index)[0]!.href).toMatch(href)
})
