/** Texts to try in place of one's own, each in another input format. */
import type { SchemaFile } from '../../../codec/index.ts'

export interface PasteSample {
  readonly title: string
  readonly about: string
  readonly text: string
  readonly schema?: SchemaFile
  /** A sample that has only a link on this one's card. */
  readonly related?: PasteSample
}

/** The capture that is offered beside the texts, and whose finding the front page shows. */
export const FINDING_SAMPLE = 'broker-killed'

const TIDE = {
  type: 'record',
  name: 'Tide',
  fields: [
    { name: 'gauge', type: 'string' },
    { name: 'millimetres', type: 'int' },
    { name: 'takenAt', type: { type: 'long', logicalType: 'timestamp-millis' } },
    { name: 'note', type: ['null', 'string'], default: null },
  ],
}

export const PASTE_SAMPLES: readonly PasteSample[] = [
  {
    title: 'A request and its response',
    about: 'A FindCoordinator request and its response, as a hex dump from xxd.',
    text: `00000000: 0000 0019 000a 0000 0000 0002 0006 7368  ..............sh
00000010: 6f70 2d31 0007 6269 6c6c 696e 67         op-1..billing

00000000: 0000 0017 0000 0002 0000 0000 0001 0007  ................
00000010: 6b61 666b 612d 3100 0023 84              kafka-1..#.`,
  },
  {
    title: 'A typical mistake',
    about: 'A response that clients reject.',
    text: `# The client's request
0000001b 0012 0003 00000007 0006 73686f702d31 00 05 73686f70 04 312e30 00
# The response of a home-made broker
00000014 00000007 00 0000 02 0012 0000 0004 00 00000000 00`,
  },
  {
    title: 'An error message',
    about: 'Three lines from a consumer’s log.',
    text: `10:30:45 WARN [Consumer clientId=billing-1] Offset commit for orders-0 failed: UNKNOWN_MEMBER_ID
10:30:51 INFO [Consumer clientId=billing-1] Heartbeat failed: REBALANCE_IN_PROGRESS
10:40:52 INFO [Consumer clientId=billing-1] Node 2 disconnected.`,
  },
  {
    title: 'Avro records',
    about: 'Their schema is included.',
    text: `[{"topic":"tides","key":"cGllci03","value":"AAAAABUMcGllci03uCGAoNXt7mYCFnNwcmluZyB0aWRl","partition":0,"offset":40},
{"topic":"tides","key":"bG9jay0y","value":"AAAAABUMbG9jay0yRcDJ3O3uZgA=","partition":0,"offset":41},
{"topic":"tides","key":"d2Vpci0xMQ==","value":"AAAAABUOd2Vpci0xMZIOgPPj7e5mAgZyaXA=","partition":0,"offset":42}]`,
    schema: { name: '21.avsc', text: JSON.stringify(TIDE, null, 2) },
    related: {
      title: 'A record batch',
      about: 'One record with its batch header and CRC, in base64.',
      text: 'AAAAAAAAAAAAAAA+AAAAAALK7ZFNAAAAAAAAAAABmcgswAAAAAGZyCzAAP//////////////////AAAAARgAAAABDGtldHRsZQA=',
    },
  },
]
