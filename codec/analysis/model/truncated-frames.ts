/** The times of frames whose content is not all known, because of a snap length or a lost packet. */
import { bisect } from '../../bytes/bisect.ts'
import type { ClusterModel } from './model.ts'
import type { Client } from './parties.ts'

export class TruncatedFrames {
  /** By API key, in order. */
  readonly #times = new Map<number, number[]>()

  add(apiKey: number, time: number): void {
    const times = this.#times.get(apiKey)
    if (times) times.push(time)
    else this.#times.set(apiKey, [time])
  }

  hasAny(from: number, to: number, matters: (apiKey: number) => boolean): boolean {
    const isWithin = (times: readonly number[]): boolean =>
      (times[bisect(0, times.length, (i) => times[i]! < from)] ?? NaN) <= to
    return [...this.#times].some(([apiKey, times]) => matters(apiKey) && isWithin(times))
  }
}

/** By client; undefined for those of all clients. A frame that ends with its connection has reached nobody. */
export function listTruncatedFrames({ list, parties }: ClusterModel): Map<Client | undefined, TruncatedFrames> {
  const frames = new Map<Client | undefined, TruncatedFrames>()
  if (!list.connections.some(({ gaps }) => gaps)) return frames
  for (let index = list.first; index < list.length; index++) {
    if (!list.isTruncated(index) || !list.connections[list.connection(index)]!.gaps) continue
    for (const client of [parties.sessionOf(list.connection(index)).party, undefined]) {
      if (!frames.has(client)) frames.set(client, new TruncatedFrames())
      frames.get(client)!.add(list.apiKey(index), list.time(index))
    }
  }
  return frames
}
