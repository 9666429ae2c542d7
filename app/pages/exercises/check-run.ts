/** Checks the responses of one run of all stages: each by itself, and then against the others and the port. */
import { apiName, type Claims, decodeAs } from '../../../codec/index.ts'
import { markSolved } from '../../features/course/progress.ts'
import { loadCode } from '../../ui/load-code.ts'
import { findAnswerMistake, readResponse } from './check-response.ts'
import { saveAnswer } from './progress.ts'
import { type Stage, STAGES } from './stages.ts'

export interface Row {
  readonly outcome: 'passed' | 'failed' | 'silent' | 'absent'
  readonly sentence: string
}

/** By the number of the stage, for the responses that are right by themselves. */
type RunClaims = ReadonlyMap<number, Claims>
type LogEnd = NonNullable<NonNullable<Stage['logs']>[number]['end']>

const [API_LIST_STAGE, ADDRESS_STAGE, FIRST_CLIENT_STAGE, SECOND_WRITE_STAGE] = [3, 8, 8, 9]
/** By stage: how many records the run has appended before the offset in its response. */
const APPENDED: Readonly<Record<number, number>> = { 6: 0, 7: 1, 9: 2, 10: 5, 11: 5, 12: 5 }
/** The stages that see one write. They are compared first, because a lost record moves all later offsets alike. */
const [EARLY, LATE] = [
  [6, 7],
  [9, 10, 11, 12],
]

/** Where the log has ended before the run, by this stage. */
const startBy = (claims: RunClaims, stage: number): number => claims.get(stage)!.offset! - APPENDED[stage]!

/** Those of the stages that agree with most others. In a tie, `others` decide, and then the order. */
function findMajority(claims: RunClaims, stages: readonly number[], others: readonly number[]): number[] {
  const listAgreeing = (stage: number, some: readonly number[]): number[] =>
    some.filter((one) => claims.has(one) && startBy(claims, one) === startBy(claims, stage))
  const compare = (a: number, b: number, some: readonly number[]): number =>
    listAgreeing(b, some).length - listAgreeing(a, some).length
  const [best] = stages.filter((one) => claims.has(one)).sort((a, b) => compare(a, b, stages) || compare(a, b, others))
  return best === undefined ? [] : listAgreeing(best, stages)
}

/** Undefined if no other stage tells it. */
function findLogEnd(claims: RunClaims, stage: number): LogEnd | undefined {
  if (APPENDED[stage] === undefined) return undefined
  const [early, late] = [findMajority(claims, EARLY, LATE), findMajority(claims, LATE, EARLY)]
  const joinsBoth = stage === SECOND_WRITE_STAGE && late.includes(stage) && early.length > 0
  const own = EARLY.includes(stage) || joinsBoth ? early : late
  const isConfirmed = own.length > 1 || !own.includes(stage)
  // A stage that is alone in its majority can still agree with those of the other write.
  const witnesses = (isConfirmed ? own : [...early, ...late]).filter(
    (one) => one !== stage && startBy(claims, one) === startBy(claims, own[0]!),
  )
  if (witnesses.length === 0) return undefined
  const source = `stage${witnesses.length > 1 ? 's' : ''} ${new Intl.ListFormat('en-GB').format(witnesses.map(String))}`
  return {
    offset: startBy(claims, witnesses[0]!) + APPENDED[stage],
    source: joinsBoth ? `${source}, and the record with Acks 0,` : source,
  }
}

function findUnlistedVersion(claims: RunClaims, number: number): string | undefined {
  const apis = claims.get(API_LIST_STAGE)?.apis
  const { apiKey, version } = STAGES[number - 1]!.spec as { apiKey: number; version: number }
  if (!apis || number < FIRST_CLIENT_STAGE) return undefined
  if (apis.some((api) => api.apiKey === apiKey && api.min <= version && version <= api.max)) return undefined
  return `The ApiVersions response of stage ${API_LIST_STAGE} does not list ${apiName(apiKey)} v${version}, so no client would send this request.`
}

async function checkAlone(stage: Stage, hex: string | undefined): Promise<Row | Claims> {
  if (hex === undefined) return { outcome: 'absent', sentence: 'Not in the paste.' }
  if (hex === '') return { outcome: 'silent', sentence: 'No response.' }
  const response = readResponse(stage, hex)
  if (response.problem === undefined) saveAnswer(stage.id, hex, response.bytes)
  const mistake = await findAnswerMistake(stage, response)
  if (mistake) return { outcome: 'failed', sentence: mistake.cause }
  const { readClaims } = await loadCode(() => import('./stage-table.ts'))
  return readClaims(decodeAs(response.bytes, stage.spec))
}

async function checkAmongOthers(number: number, hex: string, claims: RunClaims, port: number): Promise<Row> {
  const stage = STAGES[number - 1]!
  const end = findLogEnd(claims, number)
  const [first, ...rest] = stage.logs ?? []
  const informed = { ...stage, logs: [{ ...first, end }, ...rest], ...(number === ADDRESS_STAGE && { port }) }
  const cause =
    (await findAnswerMistake(informed, readResponse(stage, hex)))?.cause ?? findUnlistedVersion(claims, number)
  if (cause !== undefined) return { outcome: 'failed', sentence: cause }
  markSolved(stage.id)
  const doubt = (text: string): Row => ({ outcome: 'passed', sentence: `No mistake found, but ${text}.` })
  if (number === ADDRESS_STAGE && claims.get(number)!.hasOtherHost) return doubt('the page cannot check the host')
  if (number in APPENDED && !end) return doubt(`no other stage confirms ${stage.unchecked!}`)
  return { outcome: 'passed', sentence: 'Correct.' }
}

/** Stores each response as its stage's answer. A failure takes no tick away, and no response erases no answer. */
export async function checkRun(responses: ReadonlyMap<number, string>, port: number): Promise<Row[]> {
  const results = await Promise.all(STAGES.map((stage, i) => checkAlone(stage, responses.get(i))))
  const claims = new Map(results.flatMap((result, i) => ('outcome' in result ? [] : [[i + 1, result] as const])))
  return Promise.all(
    results.map(async (result, i) =>
      'outcome' in result ? result : checkAmongOthers(i + 1, responses.get(i)!, claims, port),
    ),
  )
}
