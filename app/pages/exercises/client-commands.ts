/** The commands of the course's last unit, and their output. e2e/kafka/example-broker.test.ts runs them. */

export const BROKER_COMMAND = 'node examples/broker.mjs'
export const BROKER_ADDRESS = '127.0.0.1:9092'
export const TAP_ADDRESS = '127.0.0.1:19092'
export const TAP_COMMAND = `wirescope tap --open --port 19092 ${BROKER_ADDRESS}`

interface ClientCommand {
  readonly name: string
  readonly command: string
  /** Whether `lines` are all of the output, or its end. */
  readonly verb: 'prints' | 'ends with'
  readonly lines: readonly string[]
}

const KCAT = `kcat -b ${BROKER_ADDRESS} -t orders`

export const CLIENT_COMMANDS: readonly ClientCommand[] = [
  {
    name: 'List',
    command: `${KCAT} -L`,
    verb: 'ends with',
    lines: [
      'topic "orders" with 2 partitions:',
      '  partition 0, leader 1, replicas: 1, isrs: 1',
      '  partition 1, leader 1, replicas: 1, isrs: 1',
    ],
  },
  { name: 'Produce', command: `printf 'one\\ntwo\\n' | ${KCAT} -P -p 0`, verb: 'prints', lines: [] },
  {
    name: 'Consume',
    command: `${KCAT} -C -p 0 -e -f '%o %s\\n'`,
    verb: 'prints',
    lines: ['0 one', '1 two', '% Reached end of topic orders [0] at offset 2: exiting'],
  },
]
