/**
 * Remembers which port of the tap leads to which broker. After a restart of the tap, some clients know only these ports.
 * Asking a broker instead would need a SASL login.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import type { Broker, BrokerAddress } from '../../../codec/index.ts'
import type { Io } from '../../process/io.ts'
import { stateFile } from '../state-file.ts'
import { formatBrokerAddress } from '../../broker/broker-link.ts'

export interface KnownNode extends Broker {
  /** The tap's local port for this node. */
  readonly at: number
}

export interface NodeMemory {
  /** The nodes that the previous run knew. */
  readonly nodes: readonly KnownNode[]
  readonly save: (nodes: readonly KnownNode[]) => void
}

/** There is one file for each bootstrap port. It applies only if the bootstrap brokers are the same. */
export function nodeMemory(env: Io['env'], port: number, brokers: readonly BrokerAddress[]): NodeMemory | undefined {
  const file = stateFile(env, `nodes-${String(port)}.json`)
  if (file === undefined) return undefined
  const names = brokers.map(formatBrokerAddress).join()
  return {
    nodes: read(file, names),
    save: (nodes) => {
      try {
        writeFileSync(file, JSON.stringify({ brokers: names, nodes }), { mode: 0o600 })
      } catch {
        // The next run then opens the ports when a response names the brokers.
      }
    },
  }
}

function read(file: string, names: string): readonly KnownNode[] {
  try {
    const { brokers, nodes } = JSON.parse(readFileSync(file, 'utf8')) as { brokers: string; nodes: KnownNode[] }
    return brokers === names ? nodes : []
  } catch {
    return []
  }
}
