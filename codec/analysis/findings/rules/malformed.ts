/** Frames that do not fit their schema. How severe one is depends on what its receiver does next. */
import { API } from '../../../catalog/api-keys.ts'
import { decodeListedFrame } from '../../../conversation/message-body.ts'
import { formatProblem } from '../../../layout/format-problem.ts'
import { isBroken } from '../../../layout/problem.ts'
import { traitsOf } from '../../api-traits.ts'
import type { ClusterModel } from '../../model/model.ts'
import type { Client, Session } from '../../model/parties.ts'
import { findFatalSubscriptions } from './assignments.ts'
import { closeOf, inFrame, openingOf, step } from '../evidence.ts'
import type { FindingDraft, FindingSeverity } from '../finding.ts'
import { titleOf } from './requests.ts'
import { allClients, applicationOf, failureDraft, type FindingRule, type SeenFrame } from '../rule.ts'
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
  if (apiKey !== API.Fetch) return after.isHeartbeat ?? (after.setup === undefined && next.asked?.id !== asked.id)
  const offsets = new Map(asked.rows.map((row) => [model.partitions.of(row), row.offset]))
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
  if (severity !== 'info')
    return `Correct or upgrade the ${reception ? 'broker or proxy' : 'client'}; decoding the frame shows the likely fix.`
  if (!reception) return 'The broker responded anyway.'
  return reception.hasProgress ? 'The client carried on.' : ''
}

/** `reception` is undefined for a request. */
function draftMalformed(model: ClusterModel, frame: SeenFrame, title: string, reception?: Reception): FindingDraft {
  const layout = decodeListedFrame(frame)
  const problem = layout.problems.find(({ severity }) => isBroken(severity))
  const detail = problem ? ` ${formatProblem(problem).replace(/\. .*/, '.')}` : ''
  const what = `${frame.session.client} ${reception ? 'received' : 'sent'} a malformed ${title}.${detail}`
  // A field that could not be read has no row. Its bytes do.
  const row = problem ? layout.at(Math.min(problem.start, layout.end(0) - 1)) : -1
  const isRead = problem !== undefined && layout.row(problem.path) >= 0
  const proof = inFrame(frame.index, isRead ? problem.path : row >= 0 && layout.path(row))
  function severityOf(frames: readonly number[], sight: Sight): FindingSeverity {
    if (reception) return judgeResponses(model, sight, frames, reception, problem?.code === 'trailing-bytes')
    return frames.every((request) => model.list.partner(request) >= 0) ? 'info' : 'error'
  }
  return {
    path: problem?.path,
    judge(frames, sight) {
      const severity = severityOf(frames, sight)
      return {
        severity,
        outcome: severity === 'info' ? 'recovered' : 'failed',
        alike: {
          ...allClients('had malformed frames of one API and version', applicationOf(frame.session.party)),
          kind: `${title} ${severity}`,
        },
        isAside: severity === 'info',
        what: severity === 'warning' ? `${what} It shows no progress afterwards.` : what,
        advice: advise(severity, reception),
        evidence: [step('A frame is malformed', what, proof)],
      }
    },
  }
}

export const malformedFrame: FindingRule = ({ list, model, listenerOf, report }) => {
  const { parties } = model
  const lastMalformed = new WeakMap<Session, number>()
  /** By client and API key. */
  const receptions = new WeakMap<Client, Map<number, Reception>>()
  return {
    review: (sight) => findFatalSubscriptions(model, sight),
    request(frame) {
      receptions.get(frame.session.party)?.forEach((reception) => {
        reception.hasProgress ||= isProgress(model, reception.latest, frame)
      })
      if (!frame.details.isMalformed) return
      // In mid-stream, the direction is a guess until a request has named its client. This can be a response.
      if (frame.session.connection.isOlderThanCapture && !frame.session.connection.clientId) return
      lastMalformed.set(frame.session, frame.index)
      const title = `${titleOf(list, frame.index)} request`
      report(frame, title, () => draftMalformed(model, frame, title))
    },
    response(frame) {
      if (!frame.details.isMalformed) return
      const { apiKey, session, asked } = frame
      const latest = { apiKey, session, asked }
      const own = receptions.get(session.party) ?? new Map<number, Reception>()
      const reception = Object.assign(own.get(apiKey) ?? { hasProgress: false }, { latest })
      receptions.set(session.party, own.set(apiKey, reception))
      const title = `${titleOf(list, frame.index)} response`
      report(frame, title, () => draftMalformed(model, frame, title, reception))
    },
    close(session) {
      if (session.connection.protocol !== 'other' || session.listener.lastResponse === -Infinity)
        return session.pending >= 0 && (lastMalformed.get(session) ?? -1) >= parties.oldestPending(session)
      return report({ session, index: -1 }, session.broker, () =>
        failureDraft({
          what: () =>
            `A client at ${session.host} sent bytes that are not a Kafka request, and ${listenerOf(session)} closed the connection.`,
          advice:
            'Check for an HTTP client or health check on this port. A request starts with its size as a big-endian int32.',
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
