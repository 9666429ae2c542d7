/** Decodes single frames of a list, for the few cases that `FrameFacts` does not cover. */
import { sameBytes } from '../bytes/byte-arrays.ts'
import { decodePlain } from '../frame/decode.ts'
import type { Layout } from '../layout/layout.ts'
import { isBroken } from '../layout/problem.ts'
import { maskBytes } from '../layout/secrets.ts'
import { structValue } from '../message/value.ts'
import type { FrameList } from './frame-list.ts'
import { knownSecretsOf, requestOf } from './frame-secrets.ts'
import { specOf } from './listed-spec.ts'
import { REQUEST_HEAD, RESPONSE_HEAD } from './frame-start.ts'
import { hashOf } from './names.ts'
import { setBounded } from './bounded-collections.ts'
import { perCatalog } from '../catalog/own-catalog.ts'

export interface ListedFrame {
  readonly list: FrameList
  readonly index: number
  readonly bytes: Uint8Array
}

/** Secrets in error messages are masked, because findings quote these. */
export function decodeListedFrame({ list, index, bytes }: ListedFrame): Layout {
  const spec = specOf(list, index, bytes)
  const layout = decodePlain(bytes, spec)
  const secrets = knownSecretsOf(list)
    .findEchoes(layout, requestOf(list, index))
    .flatMap((echo) => echo.secrets)
  return secrets.length === 0 ? layout : decodePlain(maskBytes(bytes, secrets), spec)
}

/** A member's heartbeats differ only in their correlation id, and several parts of the analysis decode each one. */
const recentBodies = perCatalog(() => new Map<number, { readonly rest: Uint8Array; readonly body: object }>())
const MAX_CACHED_BYTES = 256

/** The fields that this version has; none if the frame is broken, or a user's schema lacks some of Kafka's. */
export function bodyOf<Body>(frame: ListedFrame): Readonly<Partial<Body>> {
  const { list, index, bytes } = frame
  if (bytes.length > MAX_CACHED_BYTES) return decodeBody(frame)
  const rest = bytes.subarray(list.isResponse(index) ? RESPONSE_HEAD : REQUEST_HEAD)
  const key =
    hashOf(rest, 0, rest.length) ^
    (list.apiKey(index) << 17) ^
    (list.version(index) << 1) ^
    Number(list.isResponse(index))
  const known = recentBodies().get(key)
  if (known && sameBytes(known.rest, rest)) return known.body as Partial<Body>
  const body = decodeBody<Body>({ list, index, bytes: new Uint8Array(bytes) })
  setBounded(recentBodies(), key, { rest: new Uint8Array(rest), body })
  return body
}

function decodeBody<Body>(frame: ListedFrame): Partial<Body> {
  const layout = decodeListedFrame(frame)
  const row = layout.row('body')
  const isReadable = row >= 0 && !layout.tape.problems.some(({ severity }) => isBroken(severity))
  return isReadable && !layout.subject.schema?.own?.hasLostFields
    ? (structValue(layout.tape, row) as Partial<Body>)
    : {}
}

export interface TopicPartitions {
  readonly topicId: string
  readonly partitions: readonly number[]
}

/** Request and response of ConsumerGroupHeartbeat (KIP-848) and ShareGroupHeartbeat. Null means unchanged. */
export interface GroupHeartbeat {
  readonly memberId: string | null
  /** In a request, 0 joins and a negative epoch leaves. */
  readonly memberEpoch: number
  readonly rebalanceTimeoutMs: number
  readonly topicPartitions: readonly TopicPartitions[] | null
  readonly assignment: { readonly topicPartitions: readonly TopicPartitions[] } | null
}
