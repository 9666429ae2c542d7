/** What a found frame gets from the text around it and from earlier frames, whatever its form. */
import { withMarks } from '../../frame/choose-format.ts'
import type { FrameSpec } from '../../frame/frame-spec.ts'
import { opened } from '../../frame/nested-formats.ts'
import type { InputContext, InputForm } from '../../input/model/parsed-input.ts'
import type { Layout } from '../../layout/layout.ts'
import { worstOf } from '../../layout/problem.ts'
import { secrecyOfLayout, strongestOf } from '../../layout/secrets.ts'
import { type KnownSecrets, type SecretMark, toMark } from '../../nested/secrets/echoed-secrets.ts'
import type { FoundFrame } from './found-frame.ts'

export const contextOf = (
  { connection, time, closed, isResponseOmitted, omitsRecords, ends, unseen }: InputContext,
  isLast = true,
): InputContext => ({
  ...(connection && { connection }),
  ...(time !== undefined && { time }),
  ...(closed && isLast && { closed }),
  ...(isResponseOmitted && { isResponseOmitted }),
  ...(omitsRecords && { omitsRecords }),
  ...(ends && { ends }),
  ...(unseen !== undefined && isLast && { unseen }),
})

/** The decoder's own layouts, by those of the found frames. A diagnosis starts from them. */
export const plainLayouts = /* @__PURE__ */ new WeakMap<Layout, Layout>()

/** Finds the problems and secrets that show only in nested formats, or by comparison with earlier frames. `ofText` are the marks that its text gives. */
export function inspectNested(
  plain: Layout,
  known: KnownSecrets,
  connection: InputContext['connection'],
  ofText: readonly SecretMark[] = [],
): Pick<FoundFrame, 'worst' | 'layout'> & FoundSecrets {
  const whole = opened(plain)
  const marks = [...known.findEchoes(whole, connection?.id).map(toMark), ...ofText]
  known.learn(whole, connection?.id)
  const layout = withMarks(whole, marks)
  plainLayouts.set(layout, plain)
  return { layout, worst: worstOf(whole.problems), ...describeSecrets(whole, marks) }
}

type FoundSecrets = Pick<FoundFrame, 'hasSecrets' | 'isUnvetted' | 'marks'>

export function describeSecrets(layout: Layout, marks: readonly SecretMark[]): FoundSecrets {
  const secrecy = strongestOf([secrecyOfLayout(layout), ...marks.map(([, reason]) => reason)])
  const isUnvetted = secrecy === 'unvetted'
  return { hasSecrets: secrecy !== undefined, ...(isUnvetted && { isUnvetted }), ...(marks.length > 0 && { marks }) }
}

interface RequestInForm extends Pick<FoundFrame, 'connection'> {
  readonly index: number
  readonly spec: FrameSpec
  readonly form: InputForm
}

/** These bound the memory for a log whose requests get no responses. */
const MAX_IDS = 10_000
const MAX_PER_ID = 8

/**
 * Pairs frames of different forms, such as a logged request and its response in hex. They name no common connection, so
 * a response that has no request in its own form takes the latest one with its correlation id.
 */
export class RequestsOfOtherForms {
  /** By correlation id, the latest last. */
  readonly #pending = new Map<number, RequestInForm[]>()

  /** `apiKey` is that of the response, or -1 if it is not known. */
  find(correlationId: number, form: InputForm, apiKey = -1): RequestInForm | undefined {
    const requests = this.#pending.get(correlationId)
    return requests?.findLast((request) => request.form !== form && (apiKey < 0 || request.spec.apiKey === apiKey))
  }

  /** Must be called for every frame. A response moves to the connection of its request, whose clock it does not share. */
  track(frame: FoundFrame, index: number, form: InputForm): FoundFrame {
    const { spec, correlationId, partner, connection } = frame
    if (correlationId === undefined) return frame
    if (this.#pending.size > MAX_IDS) this.#pending.clear()
    const requests = this.#pending.get(correlationId) ?? []
    if (spec.side === 'request')
      this.#pending.set(correlationId, [...requests.slice(1 - MAX_PER_ID), { index, spec, form, connection }])
    const request = requests.find((one) => one.index === partner)
    if (!request) return frame
    requests.splice(requests.indexOf(request), 1)
    if (request.form === form) return frame
    const { connection: _, time: __, ...response } = frame
    return { ...response, ...(request.connection && { connection: request.connection }) }
  }
}
