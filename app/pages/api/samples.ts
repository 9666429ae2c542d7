/** The ready-made frames of one API. Each is encoded once, so that comparing with them costs a keystroke little. */
import {
  type ApiInfo,
  decodeAs,
  decodeFrame,
  encodeFrame,
  encodeMessage,
  EXAMPLE_CLUSTER,
  getMessage,
  type Layout,
  namesTopicIds,
  sameBytes,
  type SampleKind,
  sampleValue,
  type Side,
  SIDES,
  type StructValue,
  valueOf,
} from '../../../codec/index.ts'
import { type Filling, FILLINGS, frameOf } from '../../document/examples.ts'
import { type DocumentSource, NO_FORMATS } from '../../document/source.ts'
import { collectTopicNames } from '../../document/topic-names.ts'
import { defaultVersion } from '../../routing/route-of.ts'
import { flattenLayout } from '../../viewer/tree/flatten.ts'
import type { KnownTopics } from '../../workers/paste-types.ts'

const OTHER_KINDS = ['defaults', 'nulls', 'populated'] as const
/** Kafka's own topic has a reserved id, which the catalog explains. */
const TOPIC_NAMES = new Map(
  EXAMPLE_CLUSTER.topic.filter(({ topic }) => !topic.startsWith('__')).map(({ id, topic }) => [id, topic]),
)

/** The most rows of a full tree that fit below its grid in Both. */
const MAX_SMALL_API_ROWS = 20

/** An API is small if both trees of its smallest instance are short, at the version that its page opens with. */
export function isSmallApi(api: ApiInfo): boolean {
  const version = defaultVersion(api)
  return SIDES.every((side) => {
    const layout = decodeFrame(frameOf('smallest', api, side, version), { side, apiKey: api.apiKey, version })
    return flattenLayout(layout).length <= MAX_SMALL_API_ROWS
  })
}

/** The header of a frame that decodes, or undefined. */
function headerOf(layout: Layout): StructValue | undefined {
  try {
    return (valueOf(layout) as unknown as { header: StructValue }).header
  } catch {
    return undefined
  }
}

function getOrCreate<T>(known: Map<string, T>, key: string, create: () => T): T {
  if (!known.has(key)) known.set(key, create())
  return known.get(key)!
}

export class Samples {
  readonly #fillings = new Map<string, DocumentSource>()
  readonly #bodies = new Map<string, Uint8Array>()
  readonly #lists = new Map<string, Uint8Array[]>()

  constructor(readonly api: ApiInfo) {}

  /** The names of the example's topics, for a side whose newest version has only their ids. */
  topics(side: Side): KnownTopics | undefined {
    const example = this.filling('example', side, this.api.versions.hi)
    const hasIds = collectTopicNames([{ ...example, topicNames: TOPIC_NAMES }]).size > 0
    if (!hasIds || namesTopicIds(decodeAs(example.bytes, example.spec))) return undefined
    return { names: TOPIC_NAMES, partitionCounts: new Map() }
  }

  filling(filling: Filling, side: Side, version: number): DocumentSource {
    return getOrCreate(this.#fillings, `${filling} ${side} ${version}`, () => ({
      bytes: frameOf(filling, this.api, side, version),
      spec: { format: 'size+header+body', side, apiKey: this.api.apiKey, version },
      formats: NO_FORMATS,
    }))
  }

  /** A sample in place of the frame with this layout. Its header stays, except for a filling. */
  replacing(layout: Layout, kind: SampleKind, side: Side, version: number): Uint8Array {
    if (kind === 'smallest' || kind === 'example') return this.filling(kind, side, version).bytes
    const body = sampleValue(getMessage(this.api[side]), version, kind)
    return encodeFrame({ side, apiKey: this.api.apiKey, version, header: headerOf(layout), body })
  }

  hasBodyOf(layout: Layout, kind: SampleKind, side: Side, version: number): boolean {
    const schema = getMessage(this.api[side])
    const body = getOrCreate(this.#bodies, `${kind} ${side} ${version}`, () =>
      encodeMessage(schema, version, sampleValue(schema, version, kind)),
    )
    const row = layout.row('body')
    return row >= 0 && sameBytes(layout.bytes.subarray(layout.start(row)), body)
  }

  /** Every frame that choosing samples can give without an edit. */
  list(side: Side, version: number): readonly Uint8Array[] {
    return getOrCreate(this.#lists, `${side} ${version}`, () =>
      FILLINGS.flatMap((filling) => {
        const { bytes } = this.filling(filling, side, version)
        const layout = decodeFrame(bytes, { side, apiKey: this.api.apiKey, version })
        return [bytes, ...OTHER_KINDS.map((kind) => this.replacing(layout, kind, side, version))]
      }),
    )
  }
}
