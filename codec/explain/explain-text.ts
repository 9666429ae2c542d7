/** The answer to a text with error messages. The entry to this folder; load it on demand with `loadExplainer`. */
import { type ApiInfo, getApi, listApis } from '../catalog/apis.ts'
import { type ErrorCause, type ErrorGuide, getErrorGuide } from '../catalog/errors/error-guide.ts'
import { type KafkaClient, settingIn, type SettingInClient } from '../catalog/settings/client-setting.ts'
import { type ConditionGuide, getConditionGuide } from './condition-guides.ts'
import { clientVersion, findErrorField, listApisReturning } from './error-places.ts'
import type { Condition } from './find-conditions.ts'
import { findErrors, type FoundError } from './find-errors.ts'
import type { Prose } from './load-explainer.ts'
import { STORY_STEPS_BY_ERROR } from './story-steps.ts'

export interface AnswerCause extends Pick<ErrorCause, 'title' | 'detail'> {
  /** What to look for in this client's log. */
  readonly clue?: string
  /** `reference` is the name under which the reference lists the setting. */
  readonly settings: readonly (SettingInClient & { readonly reference: string })[]
}

/** The field of a response that carries an error code. */
export interface ErrorPlace {
  readonly api: string
  readonly version: number
  readonly path: string
  /** Whether the text names this API. If not, it is the one where people usually meet the code. */
  readonly isFromText: boolean
}

export interface ErrorAnswer extends Pick<ErrorGuide, 'name' | 'meaning' | 'routine'>, Omit<FoundError, 'lineText'> {
  /** One of the two is null, unless a message changes the meaning of its code. */
  readonly code: number | null
  readonly condition: Condition | null
  readonly causes: readonly AnswerCause[]
  readonly place?: ErrorPlace
  /** `href` is relative to the root of the site. */
  readonly story?: { readonly title: string; readonly step: number; readonly href: string }
}

export interface TextExplanation {
  /** Of the text as a whole; each answer has its own. Null if it is not known: settings then have Java's names. */
  readonly client: KafkaClient | null
  /** One for each distinct error, in the order of the text. */
  readonly answers: readonly ErrorAnswer[]
  /** The number of distinct errors beyond `MAX_ANSWERS`. */
  readonly omitted: number
}

const MAX_ANSWERS = 200

/** Undefined if the text has no error of Kafka. Takes time in proportion to the text. `findErrors` explains the flag. */
export function explainText(prose: string | Prose, isKafkaAssumed = false): TextExplanation | undefined {
  const searched = typeof prose === 'string' ? { text: prose, claimed: [] } : prose
  const { errors, client = null } = findErrors(searched, isKafkaAssumed)
  const answers = errors.slice(0, MAX_ANSWERS).map(toAnswer)
  return answers.length === 0 ? undefined : { client, answers, omitted: errors.length - answers.length }
}

/** Adds the errors of a later section of the text, which has `lines` lines before it. */
export function addSection(
  earlier: TextExplanation | undefined,
  later: TextExplanation | undefined,
  lines: number,
): TextExplanation | undefined {
  if (!later) return earlier
  const byError = new Map(earlier?.answers.map((answer) => [JSON.stringify(answer.error), answer]))
  let omitted = Math.max(earlier?.omitted ?? 0, later.omitted)
  for (const answer of later.answers) {
    const key = JSON.stringify(answer.error)
    const known = byError.get(key)
    if (known) byError.set(key, { ...known, count: known.count + answer.count })
    else if (byError.size < MAX_ANSWERS) byError.set(key, { ...answer, line: answer.line + lines })
    else omitted++
  }
  return { client: earlier?.client ?? later.client, answers: [...byError.values()], omitted }
}

/** The same answers with the settings and clues of another client. */
export const forClient = (explanation: TextExplanation, client: KafkaClient): TextExplanation => ({
  ...explanation,
  client,
  answers: explanation.answers.map((answer) => ({
    ...answer,
    client,
    causes: inClient(guideTo(answer.error).causes, client),
  })),
})

/** The matcher finds only the codes of the catalog, and each has a guide. */
const guideTo = (error: FoundError['error']): ConditionGuide & Partial<ErrorGuide> =>
  typeof error === 'number' ? getErrorGuide(error)! : getConditionGuide(error)

function toAnswer({ lineText, ...found }: FoundError): ErrorAnswer {
  const { code = null, name, routine, meaning, onlyOlder, causes, api } = guideTo(found.error)
  const place = code === null ? undefined : findPlace(name, api, lineText)
  const condition = typeof found.error === 'number' ? null : found.error.condition
  const story = STORY_STEPS_BY_ERROR[condition ?? name]
  return {
    ...found,
    code,
    condition,
    name,
    routine,
    meaning: onlyOlder === undefined ? meaning : `${meaning} ${onlyOlder}`,
    causes: inClient(causes, found.client ?? 'java'),
    ...(place && { place }),
    ...(story && { story }),
  }
}

const inClient = (causes: readonly ErrorCause[], client: KafkaClient): AnswerCause[] =>
  causes.map(({ title, detail, settings = [], senses = [undefined], clues }) => {
    const own = settings.flatMap((reference) =>
      senses.flatMap((sense) => {
        const setting = settingIn(client, reference, sense)
        return setting ? { ...setting, reference } : []
      }),
    )
    return {
      title,
      ...(detail !== undefined && { detail }),
      ...(clues?.[client] !== undefined && { clue: clues[client] }),
      settings: [...new Map(own.map((one) => [`${one.owner} ${one.name}`, one])).values()],
    }
  })

/** Words that contain the name of an API, but name the client or the error. */
const NO_API_WORDS = /producer|heartbeat[ -]?thread|[a-z]+(?:_[a-z]+){2,}|\b\w+exception/g

function findPlace(name: string, usual: string | undefined, lineText: string): ErrorPlace | undefined {
  const letters = lineText
    .toLowerCase()
    .replace(NO_API_WORDS, ' ')
    .replace(/[^a-z]/g, '')
  // Any handler can fail with an exception that has no code.
  const named = (name === 'UNKNOWN_SERVER_ERROR' ? listApis() : listApisReturning(name))
    .filter((api) => letters.includes(api.name.toLowerCase()))
    .sort((a, b) => b.name.length - a.name.length)[0]
  const api: ApiInfo | undefined = named ?? (usual === undefined ? undefined : getApi(usual))
  if (!api) return undefined
  const version = clientVersion(api)
  const path = findErrorField(api, version, name)
  return path === undefined ? undefined : { api: api.name, version, path, isFromText: named !== undefined }
}
