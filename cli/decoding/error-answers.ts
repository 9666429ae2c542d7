/** The answers to the error messages in a text, for standard error and for JSON. */
import {
  type AnswerCause,
  CLIENT_LABELS,
  type ErrorAnswer,
  formatQuantity,
  type TextExplanation,
  formatWayToBytes,
  type FoundSection,
  ROUTINE_LABELS,
} from '../../codec/index.ts'
import type { Io } from '../process/io.ts'

/** Prints each answer once, before the first frame that follows its error message in the text. */
export class ErrorNotes {
  #waiting: { readonly line: number; readonly text: string }[] = []
  #answered = 0

  constructor(readonly io: Io) {}

  /** `isWhole` says that the section is all of the text, so that its errors can be counted. */
  begin({ explanation, count }: FoundSection, isWhole: boolean): void {
    const answers = explanation?.answers.slice(this.#answered) ?? []
    if (!explanation || answers.length === 0) return
    this.#answered += answers.length
    const hasFrames = !isWhole || count !== 0
    const heading = isWhole ? [formatHeading(explanation, hasFrames)] : []
    const ending = listLastLines({ ...explanation, answers }, hasFrames)
    this.#waiting = answers.map((answer, i) => {
      const isLast = i === answers.length - 1 && ending.length > 0
      const lines = [
        ...(i === 0 ? heading : []),
        '',
        ...answerLines(answer, isWhole),
        ...(isLast ? ['', ...ending] : []),
      ]
      return { line: answer.line, text: lines.join('\n') }
    })
  }

  noteUpTo(line: number): void {
    const due = this.#waiting.splice(0, this.#waiting.findLastIndex((answer) => answer.line <= line) + 1)
    if (due.length > 0) this.io.note(due.map(({ text }) => text).join('\n'))
  }
}

function formatHeading({ answers, omitted }: TextExplanation, hasFrames: boolean): string {
  const clients = new Set(answers.flatMap(({ client }) => (client ? CLIENT_LABELS[client] : [])))
  const source = clients.size > 0 ? ` of ${[...clients].join(' and ')}` : ''
  return `This text has ${formatQuantity(answers.length + omitted, 'error message')}${source}${hasFrames ? '' : ', and no bytes'}.`
}

function listLastLines({ client, answers, omitted }: TextExplanation, hasFrames: boolean): string[] {
  const hasClientSettings = answers.some(({ causes }) =>
    causes.some(({ settings }) => settings.some(({ owner }) => owner === 'client')),
  )
  return [
    omitted > 0 && `Only the first ${answers.length} are explained.`,
    !client && hasClientSettings && 'The text names no client, so the settings are those of the Java client.',
    !hasFrames && `${formatWayToBytes(client, answers)}.`,
  ].filter((line) => line !== false)
}

function answerLines(answer: ErrorAnswer, isCounted: boolean): string[] {
  const { name, code, routine, count, line, meaning, causes, place, story } = answer
  const counted = count === 1 ? `line ${line}` : `${formatQuantity(count, 'line')}, first in line ${line}`
  const where = isCounted ? counted : `first in line ${line}`
  return [
    `${name} (${code === null ? '' : `error ${code}; `}${ROUTINE_LABELS[routine].toLowerCase()}; ${where})`,
    `  ${meaning}`,
    ...(causes.length > 0
      ? [`  Usual ${causes.length === 1 ? 'cause' : 'causes'}:`, ...causes.flatMap(causeLines)]
      : []),
    ...(place
      ? [`  On the wire${place.isFromText ? '' : ', for example'}: ${place.path} of the ${place.api} response.`]
      : []),
    ...(story
      ? [`  In a recording: "${story.title}", step ${story.step}, at ${story.href} of "wirescope serve".`]
      : []),
  ]
}

function causeLines({ title, detail, clue, settings }: AnswerCause): string[] {
  const sentences = [`${title}.`, detail, clue && `Look for "${clue}" in the log.`].filter(Boolean)
  const named = settings.map(({ name, owner, default: value }) => {
    const facts = [owner !== 'client' && `of the ${owner}`, value && `default: ${value}`].filter(Boolean)
    return facts.length === 0 ? name : `${name} (${facts.join('; ')})`
  })
  return [`  - ${sentences.join(' ')}`, ...(named.length > 0 ? [`    See ${named.join(', ')}.`] : [])]
}

/** As docs/json-output.md documents them. Programs depend on the names of the fields. */
export const explanationsJson = ({ answers }: TextExplanation): object[] =>
  answers.map(({ code, condition, name, routine, count, line, meaning, client, causes, place, story }) => ({
    code,
    condition,
    name,
    routine,
    count,
    line,
    meaning,
    client,
    causes: causes.map(({ title, detail = null, clue = null, settings }) => ({
      title,
      detail,
      clue,
      settings: settings.map((setting) => ({
        name: setting.name,
        owner: setting.owner,
        default: setting.default ?? null,
      })),
    })),
    field: place ? { apiName: place.api, version: place.version, path: place.path } : null,
    story: story?.href ?? null,
  }))
