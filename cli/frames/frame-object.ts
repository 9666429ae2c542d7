/** A frame of the list as the JSON that docs/json-output.md documents. Programs depend on the names. */
import {
  diagnose,
  formatProblem,
  formatRemark,
  getApi,
  hexPairs,
  plural,
  quotedText,
  secretsIn,
  specOf,
  visibleJson,
} from '../../codec/index.ts'
import type { FrameKind, FrameList, Gap } from '../../codec/index.ts'
import type { ClientIds } from './client-ids.ts'

/** What is named where other frames have their API. */
const NAMES: Readonly<Record<Exclude<FrameKind, 'message'>, string>> = {
  'sasl-token': 'SaslRawToken',
  'record-batch': 'RecordBatch',
  'offset-index': 'OffsetIndex',
  'time-index': 'TimeIndex',
  'transaction-index': 'TransactionIndex',
  'producer-snapshot': 'ProducerSnapshot',
  'text-file': 'TextFile',
}

interface FrameObjectOptions {
  /** The number of the frame among the complete ones of its connection. */
  readonly n: number | null
  /** The same of its request. */
  readonly request: number | undefined
  readonly showSecrets: boolean
  readonly clients: ClientIds
}

/** One line. */
export function frameObject(
  list: FrameList,
  index: number,
  bytes: Uint8Array,
  gaps: readonly Gap[],
  { n, request, showSecrets, clients }: FrameObjectOptions,
): string {
  const kind = list.kind(index)
  const isResponse = list.isResponse(index)
  // A request that has gaps cannot be named by its number.
  const isMessage = kind === 'message'
  const isKnown = isMessage && (!isResponse || request !== undefined)
  const apiKey = isKnown ? list.apiKey(index) : null
  const isComplete = list.isComplete(index)
  const diagnosis = diagnose(bytes, specOf(list, index))
  const client = clients.leftOut(diagnosis.layout, list.connection(index))
  return visibleJson({
    stream: list.connection(index),
    dir: !isMessage && kind !== 'sasl-token' ? null : isResponse ? 'response' : 'request',
    n,
    apiKey,
    apiName: !isMessage ? NAMES[kind] : apiKey === null ? 'Unpaired' : (getApi(apiKey)?.name ?? null),
    version: isKnown ? list.version(index) : null,
    correlationId: isMessage ? list.correlationId(index) : null,
    ...(request !== undefined && { request }),
    t: !list.hasTimes ? null : Math.round(list.time(index)) / 1e6,
    hex: hexPairs(bytes, showSecrets ? [] : secretsIn(diagnosis.layout)).join(''),
    size: list.size(index),
    complete: isComplete,
    // What does not decode behind missing bytes is no mistake.
    problems: isComplete
      ? [
          ...diagnosis.problems.map(formatProblem),
          ...diagnosis.remarks.map(formatRemark),
          ...(client === undefined
            ? []
            : [
                `The client id is left out, as clients may do after their first request (KIP-1313): ${quotedText(client)}.`,
              ]),
        ]
      : gaps.length === 0
        ? [`The input lacks the last ${plural(list.size(index) - bytes.length, 'byte')} of the frame.`]
        : gaps.map(
            ({ at, length }) => `The input lacks ${plural(length, 'byte')} of the frame at offset ${String(at)}.`,
          ),
  })
}
