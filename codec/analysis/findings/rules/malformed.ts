/** Frames that do not fit their schema. How severe one is depends on what its receiver does next. */
import { API } from '../../../catalog/api-keys.ts'
import {
  findSwallowedExchange,
  type Malformation,
  MalformedFrames,
  SWALLOWED_SIZE,
} from '../../../conversation/malformed-frames.ts'
import { withShortPaths } from '../../../layout/short-paths.ts'
import { entriesOf } from '../../../diagnose/assessment.ts'
import { isBroken } from '../../../layout/problem.ts'
import { traitsOf } from '../../api-traits.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { Client, Session } from '../../model/parties.ts'
import { findFatalSubscriptions } from './assignments.ts'
import { closeOf, inFrame, openingOf, step } from '../evidence.ts'
import { hasCode } from '../codes.ts'
import type { FindingDraft, FindingSeverity, ScopedFinding } from '../finding.ts'
import { titleOf } from './requests.ts'
import {
  allClients,
  applicationOf,
  failureDraft,
  type FindingRule,
  isReconnectSymptom,
  overlaps,
  type SeenFrame,
} from '../rule.ts'
import { keptAllOn, type Sight } from '../../model/sight.ts'

/** A client's malformed responses of one API: the latest, and whether the client has got past any. */
interface Reception {
  latest: Pick<SeenFrame, 'apiKey' | 'session' | 'asked'>
  hasProgress: boolean
}

/** Whether a request shows that its client has used the response to an earlier one. */
function isProgress(model: ClusterModel, { apiKey, session, asked }: Reception['latest'], next: SeenFrame): boolean {
  const [before, after] = [traitsOf(apiKey), traitsOf(next.apiKey)]
  if (next.apiKey !== apiKey) {
    if (before.setup === 'handshake') return true
    // A client sends these while it is stuck, too.
    const isBackground = after.setup ?? after.isTelemetry ?? (after.groupProtocol && !asked?.facts.groups.length)
    return !isBackground && !before.hasRecords
  }
  if (next.session !== session || !asked) return false
  if (apiKey === API.Produce) return model.retryCause === undefined
  const offsets = new Map(asked.rows.map((row) => [model.partitions.of(row), row.offset]))
  // librdkafka asks for each partition's offset without waiting for the others.
  if (apiKey === API.ListOffsets && !next.details.rows.some((row) => offsets.has(model.partitions.of(row))))
    return false
  if (apiKey !== API.Fetch) return after.isHeartbeat ?? (after.setup === undefined && next.asked?.id !== asked.id)
  const hasAdvanced = next.details.rows.some((row) => row.offset > (offsets.get(model.partitions.of(row)) ?? Infinity))
  return hasAdvanced || next.details.sessionEpoch > 0
}

/** A tool that asks once or twice and ends has no progress to show. */
const MIN_FUTILE_ATTEMPTS = 3

function judgeResponses(
  { list, parties }: ClusterModel,
  sight: Sight,
  frames: readonly number[],
  { latest, hasProgress }: Reception,
  hasSpareBytes: boolean,
): FindingSeverity {
  // A client that cannot parse a frame normally closes the connection.
  const staysConnected = frames.every((frame) => {
    const session = parties.sessionOf(list.connection(frame))
    return session.lastRequest > frame || !keptAllOn(session, list.time(frame), Infinity)
  })
  if (!staysConnected && !hasSpareBytes) return 'error'
  const mayBeDone = hasSpareBytes && frames.length < MIN_FUTILE_ATTEMPTS && !traitsOf(latest.apiKey).hasRecords
  const mayHaveProgress = !sight.keptAllOf(latest.session.party, list.time(frames.at(-1)!), Infinity)
  return hasProgress || mayHaveProgress || mayBeDone ? 'info' : 'warning'
}

function advise(severity: FindingSeverity, reception: Reception | undefined): string {
  if (severity !== 'info') return `Correct or upgrade the ${reception ? 'broker or proxy' : 'client'}.`
  if (!reception) return 'The broker responded anyway.'
  return reception.hasProgress ? 'The client carried on.' : ''
}

/** A receiver that waits for the rest of a frame gives up and connects again, or misreads the next response. */
const isEffectOfStall = (other: ScopedFinding, self: ScopedFinding): boolean =>
  isReconnectSymptom(other, self) ||
  (other.client === self.client && hasCode(other, 'no-response', 'response-mismatch') && overlaps(other, self))

/** A field that could not be read has no row. Its bytes do. */
function locate({ layout, lead }: Malformation): string | undefined {
  if (!lead) return undefined
  return layout.row(lead.path) >= 0
    ? lead.path
    : layout.path(Math.max(0, layout.at(Math.min(lead.start, layout.end(0) - 1))))
}

/** The frame is sound by Kafka's schema, so neither side is to blame. */
function draftMisfit({ index, session }: SeenFrame, title: string, mistake: string, file: string): FindingDraft {
  const what = `The ${title} of ${session.client} fits Kafka's schema, but not your schema ${file}.`
  return {
    judge: () => ({
      severity: 'info',
      outcome: 'recovered',
      alike: { ...allClients('had frames that do not fit your schema', applicationOf(session.party)), kind: mistake },
      what,
      advice: "Correct that file, or use Kafka's schema.",
      evidence: [step('A frame does not fit your schema', what, inFrame(index))],
    }),
  }
}

/** `reception` is undefined for a request. */
function draftMalformed(
  model: ClusterModel,
  { index, session }: SeenFrame,
  title: string,
  mistake: string,
  found: Malformation,
  reception?: Reception,
): FindingDraft {
  const { list } = model
  const text = withShortPaths(found.text, found.layout)
  const problem = entriesOf(found.assessment, 'problem').find(({ severity }) => isBroken(severity))
  const lacksBytes =
    problem?.code === 'size-mismatch' && Number(problem.problem.actual) > Number(problem.problem.expected)
  const next = findSwallowedExchange(list, index, found.layout)
  const field = locate(found)
  function severityOf(frames: readonly number[], sight: Sight): FindingSeverity {
    if (reception) return judgeResponses(model, sight, frames, reception, problem?.code === 'trailing-bytes')
    return frames.every((request) => list.partner(request) >= 0) ? 'info' : 'error'
  }
  return {
    path: found.lead?.path,
    judge(frames, sight) {
      const swallowsNext = next >= list.first && list.partner(next) < 0
      const stalls = swallowsNext || (lacksBytes && (reception !== undefined || list.partner(index) < 0))
      const severity = stalls ? 'error' : severityOf(frames, sight)
      const deed = `${session.client} ${reception ? 'received' : 'sent'} a malformed ${title}.`
      const what = `${deed} ${swallowsNext ? SWALLOWED_SIZE : text}`
      const remarks = [
        frames.length > 1 && 'This describes the first such frame, and the others can differ.',
        severity === 'warning' && 'The client shows no progress afterwards.',
      ]
      return {
        severity,
        outcome: severity === 'info' ? 'recovered' : 'failed',
        alike: {
          ...allClients('had malformed frames of one API and version', applicationOf(session.party)),
          kind: `${mistake} ${severity}`,
        },
        isAside: severity === 'info',
        what: [what, ...remarks].filter(Boolean).join(' '),
        advice: advise(severity, reception),
        evidence: [step('A frame is malformed', what, inFrame(index, swallowsNext ? 'size' : field))],
        ...(stalls && { explains: isEffectOfStall }),
      }
    },
  }
}

export const malformedFrame: FindingRule = ({ list, model, listenerOf, report }) => {
  const { parties } = model
  const lastMalformed = new WeakMap<Session, number>()
  /** By client and API key. */
  const receptions = new WeakMap<Client, Map<number, Reception>>()
  const malformed = new MalformedFrames(list)
  const reportMalformed = (frame: SeenFrame, reception?: Reception): void => {
    const { index, bytes } = frame
    const title = `${titleOf(list, index)} ${reception ? 'response' : 'request'}`
    const { id, found } = malformed.identify(index, bytes)
    report(frame, id, () => {
      const malformation = found ?? malformed.describe(index, bytes)
      const misfit = malformation.layout.problems.find(({ code }) => code === 'fits-kafka')
      return misfit
        ? draftMisfit(frame, title, id, String(misfit.expected))
        : draftMalformed(model, frame, title, id, malformation, reception)
    })
  }
  return {
    review: (sight) => findFatalSubscriptions(model, sight),
    request(frame) {
      malformed.take(frame.index, frame.bytes)
      receptions.get(frame.session.party)?.forEach((reception) => {
        reception.hasProgress ||= isProgress(model, reception.latest, frame)
      })
      if (!frame.facts.isMalformed) return
      // In mid-stream, the direction is a guess until a request has named its client. This can be a response.
      if (frame.session.connection.isOlderThanCapture && !frame.session.connection.clientId) return
      lastMalformed.set(frame.session, frame.index)
      reportMalformed(frame)
    },
    response(frame) {
      malformed.take(frame.index, frame.bytes)
      if (!frame.facts.isMalformed) return
      const { apiKey, session, asked } = frame
      const latest = { apiKey, session, asked }
      const own = receptions.get(session.party) ?? new Map<number, Reception>()
      const reception = Object.assign(own.get(apiKey) ?? { hasProgress: false }, { latest })
      receptions.set(session.party, own.set(apiKey, reception))
      reportMalformed(frame, reception)
    },
    close(session) {
      if (session.connection.protocol !== 'other' || session.listener.lastResponse === -Infinity)
        return session.pending >= 0 && (lastMalformed.get(session) ?? -1) >= parties.oldestPending(session)
      return report({ session, index: -1 }, session.broker, () =>
        failureDraft({
          what: () =>
            `A client at ${session.host} sent bytes that are not a Kafka request, and ${listenerOf(session)} closed the connection.`,
          advice: '',
          evidence: [
            step(
              'This is not Kafka',
              'A connection carries another protocol, and the broker closes it.',
              openingOf(session),
              closeOf(session),
            ),
          ],
        }),
      )
    },
  }
}
