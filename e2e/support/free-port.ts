/** A port for a server that a test starts. */
import { freePorts } from '../../scripts/kafka/brokers.mjs'

/** A port that is free now, and that this process has not been given before. */
export const freePort = async (): Promise<number> => (await freePorts(1))[0]!
