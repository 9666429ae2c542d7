/** Captures of the real Apache Kafka that come with the site. */
import STORY_IDS from 'virtual:story-ids'

export interface Sample {
  /** The file's name without its extension, and the value of `?capture=`. */
  readonly name: string
  readonly title: string
  readonly why: string
  /** Whether a `NAME.schemas.json` is beside the capture. Such a sample opens on the Records tab. */
  readonly hasSchemas?: boolean
  /** Whether the file is `NAME.pcap.gz`. */
  readonly isCompressed?: boolean
}

export const SAMPLES: readonly Sample[] = [
  {
    name: 'first-steps',
    title: 'A first record',
    why: 'A producer writes three records, and a consumer reads them.',
  },
  {
    name: 'rebalance',
    title: 'A rebalance',
    why: 'A second consumer joins the group, and the partitions are reassigned.',
  },
  {
    name: 'missing-records',
    title: 'Where are the records?',
    why: 'A consumer gets nothing, although the topic has records. Find out why.',
  },
  {
    name: 'broker-killed',
    title: 'A broker crashes',
    why: 'One of three brokers is killed, and writes stall. Step through what happened.',
    isCompressed: true,
  },
  {
    name: 'avro-protobuf',
    title: 'Avro and Protobuf',
    why: 'Orders and shipments are decoded with their schemas, field by field.',
    hasSchemas: true,
  },
]

export const findSample = (name: string): Sample | undefined => SAMPLES.find((sample) => sample.name === name)

/** The URL of a conversation by the name of its file. */
export const captureHref = (name: string): string => `./?capture=${encodeURIComponent(name)}`

/** The URL that opens a story's recording on the Sequence tab. */
export const storyCaptureHref = (recording: string): string => `${captureHref(`story-${recording}`)}&tab=sequence`

/** The path of a capture that comes with the site; undefined for any other name. */
export function bundledCapturePath(name: string): string | undefined {
  const sample = findSample(name)
  if (sample) return `captures/samples/${name}.pcap${sample.isCompressed ? '.gz' : ''}`
  const recording = /^story-([a-z\d-]+)$/.exec(name)?.[1]
  return STORY_IDS.some((id) => recording?.startsWith(id)) ? `captures/stories/${recording!}.pcap.gz` : undefined
}
