/** Finds proxies. A capture on their host has each request twice: on its way to the proxy, and from there to the broker. */
import type { Client, Listener, Session } from '../model/parties.ts'
import type { SeenFrame } from '../model/seen-frame.ts'

interface Sent {
  session: Session
  frame: number
  bodyHash: number
}

export class Proxies {
  /** By connection: where its requests had arrived just before. */
  readonly #before: (Listener | undefined)[] = []
  /** A proxy, and the listener that it forwards to. */
  readonly targets = new Map<Listener, Listener>()
  readonly #latest = new WeakMap<Client, Sent>()

  /** Clients send equal handshakes to all brokers, so only other requests prove a proxy. */
  takeRequest({ list, index, session, details: { bodyHash } }: SeenFrame, isHandshake: boolean): void {
    const latest = this.#latest.get(session.party)
    if (!latest) return void this.#latest.set(session.party, { session, frame: index, bodyHash })
    const isCopy =
      latest.bodyHash === bodyHash &&
      latest.session.listener !== session.listener &&
      latest.session.pending >= 0 &&
      list.apiKey(latest.frame) === list.apiKey(index) &&
      list.correlationId(latest.frame) === list.correlationId(index)
    if (isCopy) this.#before[session.connection.index] = latest.session.listener
    if (isCopy && !isHandshake) this.targets.set(latest.session.listener, session.listener)
    latest.session = session
    latest.frame = index
    latest.bodyHash = bodyHash
  }

  /** The listener of the proxy that has opened this connection, if one may have. */
  behind({ connection, listener }: Session): Listener | undefined {
    const proxy = this.#before[connection.index]
    return proxy && this.targets.get(proxy) === listener ? proxy : undefined
  }
}
