/**
 * Finds the causes of a list's malformed frames, for the finding, the tap and JSON Lines. A diagnosis takes as long as
 * listing thousands of frames, and one wrong line of an encoder breaks them all. So only the first frame of each side, API
 * and version is diagnosed, and a later one only if decoding fails there in another way.
 */
import { int32At } from '../bytes/numbers.ts'
import type { Range } from '../bytes/range.ts'
import { assessFrame } from '../diagnose/assess-frame.ts'
import { assess, type Assessment, type Entry, rankEntries } from '../diagnose/assessment.ts'
import { diagnose } from '../diagnose/diagnose.ts'
import type { Explanation } from '../diagnose/diagnosis.ts'
import { countSpareBytes, severeProblems } from '../diagnose/severe-problems.ts'
import { formatCauseTitle, formatEntry, formatLabelledCause } from '../diagnose/format-entry.ts'
import { decodeAs, decodePlain } from '../frame/decode.ts'
import type { Layout } from '../layout/layout.ts'
import { MAX_FRAME_BYTES } from '../layout/problem.ts'
import { overlaps } from '../layout/secrets.ts'
import type { FrameList } from './frame-list.ts'
import { findFrameSecrets, maskFrame } from './frame-secrets.ts'
import { SIZE_LENGTH } from './frame-start.ts'
import { specOf } from './listed-spec.ts'
import { SampledRequests } from './sampled-requests.ts'

const MAX_DIAGNOSES = 50
/** For one side, API and version. Beyond these, a frame counts for the first mistake. */
const MAX_SYMPTOMS = 8
const MAX_MISTAKES = 3

/** What is wrong with one frame. */
export interface Malformation {
  readonly layout: Layout
  readonly assessment: Assessment
  /** The cause, or without a diagnosis the first problem. */
  readonly lead: Entry | undefined
  /** That in words, with its doubt and without a secret. */
  readonly text: string
  readonly explanations?: readonly Explanation[]
}

export interface Mistake {
  /** The same for the frames of one side, API and version that have the same mistake. */
  readonly id: string
  /** Set if this frame was diagnosed. */
  readonly found?: Malformation
}

interface FrameKind {
  /** The number of each symptom's mistake. */
  readonly bySymptom: Map<string, number>
  /** For each mistake: all its possible causes. */
  readonly causes: ReadonlySet<string>[]
}

const nameAt = ({ code, path }: Pick<Entry, 'code' | 'path'>): string => `${code} ${path.replaceAll(/\[\d+\]/g, '')}`

function describeSymptom(layout: Layout): string {
  const [first] = severeProblems(layout)
  return `${first && nameAt(first)} ${countSpareBytes(layout)}`
}

const explanationOf = ({ lead }: Malformation): Explanation | undefined =>
  lead?.kind === 'cause' ? lead.explanation : undefined

/** Without an explanation, the place where decoding stops is chance, and tells no mistakes apart. */
const listPossibleCauses = (found: Malformation): string[] =>
  explanationOf(found) ? found.explanations!.map(({ code, at }) => nameAt({ code, path: at.path })) : ['']

function touches(explanation: Explanation, secrets: readonly Range[]): boolean {
  const { also = [], fix } = explanation
  const places = [explanation, ...also].map(({ at }) => ({ start: at.offset, end: at.end }))
  return [...places, ...(fix?.changes ?? [])].some(({ start, end }) => overlaps(secrets, start, end))
}

export class MalformedFrames {
  readonly #requests: SampledRequests
  readonly #kinds = new Map<string, FrameKind>()
  /** That of the latest frame, if it is a response. */
  #request: Uint8Array | undefined
  #diagnoses = 0

  constructor(private readonly list: FrameList) {
    this.#requests = new SampledRequests(list)
  }

  /** Call it with every frame, before the other methods: a request ranks the causes of its response. */
  take(index: number, bytes: Uint8Array): void {
    const { list } = this
    if (list.isResponse(index)) this.#request = this.#requests.remove(list.partner(index))
    else if (list.apiKey(index) >= 0 && list.isComplete(index)) this.#requests.offer(index, bytes)
  }

  /** Says which mistake the latest frame has, which must be malformed. Pass its layout if it was decoded already. */
  identify(index: number, bytes: Uint8Array, layout = decodePlain(bytes, specOf(this.list, index, bytes))): Mistake {
    const { list } = this
    const name = `${list.isResponse(index)} ${list.apiKey(index)} ${list.version(index)}`
    const kind: FrameKind = this.#kinds.get(name) ?? { bySymptom: new Map(), causes: [] }
    const symptom = describeSymptom(layout)
    const known = kind.bySymptom.get(symptom)
    const mayDiagnose = kind.bySymptom.size < MAX_SYMPTOMS && this.#diagnoses < MAX_DIAGNOSES
    if (known !== undefined || !mayDiagnose) return { id: `${name} ${known ?? 0}` }
    const found = this.#diagnose(index, bytes)
    const causes = listPossibleCauses(found)
    const same = kind.causes.findIndex((others) => causes.some((cause) => others.has(cause)))
    const isNew = same < 0 && kind.causes.length < MAX_MISTAKES
    const number = isNew ? kind.causes.push(new Set(causes)) - 1 : Math.max(0, same)
    kind.bySymptom.set(symptom, number)
    this.#kinds.set(name, kind)
    return { id: `${name} ${number}`, found }
  }

  /** What is wrong with the latest frame itself. After the limit of diagnoses, only the decoder says that. */
  describe(index: number, bytes: Uint8Array): Malformation {
    return this.#diagnoses < MAX_DIAGNOSES ? this.#diagnose(index, bytes) : this.#decode(index, bytes)
  }

  #decode(index: number, bytes: Uint8Array): Malformation {
    const layout = decodeAs(maskFrame(this.list, index, bytes), specOf(this.list, index, bytes))
    return this.#toMalformation(index, layout, assess({ layout }))
  }

  #diagnose(index: number, bytes: Uint8Array): Malformation {
    const { list } = this
    this.#diagnoses++
    const asked = list.partner(index)
    const requestBytes = list.isResponse(index) && asked >= list.first ? this.#request : undefined
    const request = requestBytes && decodeAs(maskFrame(list, asked, requestBytes), specOf(list, asked, requestBytes))
    const diagnosis = diagnose(bytes, { ...specOf(list, index, bytes), requestLayout: request })
    const { layout, explanations } = diagnosis
    const found = { ...this.#toMalformation(index, layout, assessFrame(diagnosis, { request })), explanations }
    const secrets = findFrameSecrets(list, index, bytes)
    if (secrets.length === 0) return found
    // Asterisks would feign another mistake, so the real bytes were diagnosed. A cause must not quote those of a secret.
    const explanation = explanationOf(found)
    if (!explanation) return this.#decode(index, bytes)
    return touches(explanation, secrets) ? { ...found, text: formatCauseTitle(explanation) } : found
  }

  #toMalformation(index: number, layout: Layout, assessment: Assessment): Malformation {
    const [lead] = rankEntries(assessment)
    const text =
      lead?.kind === 'cause' ? formatLabelledCause(lead, this.list.guessed.has(index)) : lead && formatEntry(lead)
    return { layout, assessment, lead, text: text ?? '' }
  }
}

export const SWALLOWED_SIZE =
  'Likely cause: the size counts its own 4 bytes. So the frame ends with the size of the next response, which is lost.'

/**
 * A response whose size counts itself takes the size of the next one for its last field. Returns the request of that next
 * response if the bytes look like this; otherwise -1. It is proof only while that request has no response.
 */
export function findSwallowedExchange(list: FrameList, response: number, layout: Layout): number {
  const { bytes } = layout
  const nextSize = int32At(bytes, bytes.length - SIZE_LENGTH)
  const endsInSize = countSpareBytes(layout) === SIZE_LENGTH && nextSize > SIZE_LENGTH && nextSize <= MAX_FRAME_BYTES
  if (!endsInSize || !list.isResponse(response) || list.partner(response) < list.first) return -1
  for (let frame = list.partner(response) + 1; frame < response; frame++)
    if (list.connection(frame) === list.connection(response) && !list.isResponse(frame)) return frame
  return -1
}
