/** The commands of the course's last unit, and their output. e2e/kafka/example-broker.test.ts runs them. */

export const DEFAULT_PORT = 9092
const TAP_PORT = 19_092

interface ClientCommand {
  readonly name: string
  readonly command: string
  /** Whether `lines` are all of the output, or its end. */
  readonly verb: 'prints' | 'ends with'
  readonly lines: readonly string[]
}

const listClientCommands = (kcat: string): ClientCommand[] => [
  {
    name: 'List',
    command: `${kcat} -L`,
    verb: 'ends with',
    lines: [
      'topic "orders" with 2 partitions:',
      '  partition 0, leader 1, replicas: 1, isrs: 1',
      '  partition 1, leader 1, replicas: 1, isrs: 1',
    ],
  },
  { name: 'Produce', command: `printf 'one\\ntwo\\n' | ${kcat} -P -p 0`, verb: 'prints', lines: [] },
  {
    name: 'Consume',
    command: `${kcat} -C -p 0 -e -f '%o %s\\n'`,
    verb: 'prints',
    lines: ['0 one', '1 two', '% Reached end of topic orders [0] at offset 2: exiting'],
  },
]

/** For a broker on this port. */
export function buildCommands(port = DEFAULT_PORT) {
  const [brokerAddress, tapPort] = [`127.0.0.1:${port}`, port === TAP_PORT ? TAP_PORT + 1 : TAP_PORT]
  return {
    brokerAddress,
    brokerCommand: `node examples/broker.mjs${port === DEFAULT_PORT ? '' : ` ${port}`}`,
    tapAddress: `127.0.0.1:${tapPort}`,
    tapCommand: `wirescope tap --open --port ${tapPort} ${brokerAddress}`,
    clientCommands: listClientCommands(`kcat -b ${brokerAddress} -t orders`),
  }
}
