/** The times that a dump or a log prints, as times since the first one. */

/** A packet number, then seconds (`tcpdump -tt`, tshark) or a time of day, which `-tttt` puts after a date. */
const TIME = /^[ \t]{0,16}(?:\d{1,9} {1,9})?(?:(\d{4}-\d\d-\d\d) )?(?:(\d\d):(\d\d):)?(\d{1,10})\.(\d{3,9}) /gm
const DAY = 86_400e6

/** The time in the last summary line of a text, in microseconds. */
export function parseTime(text: string): number | undefined {
  const match = [...text.matchAll(TIME)].at(-1)
  if (!match) return undefined
  const [, date, hours = 0, minutes = 0, seconds, fraction = ''] = match
  const midnight = date === undefined ? 0 : Date.parse(date) * 1000 || 0
  return (
    midnight +
    (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1e6 +
    Number(fraction.padEnd(9, '0')) / 1000
  )
}

/** Turns printed times into times since the first one. */
export class Clock {
  #previous: number | undefined
  #elapsed = 0
  #areDeltas = false

  get hasTimes(): boolean {
    return this.#previous !== undefined
  }

  /** For the next packets. A packet without a time gets that of the one before. */
  elapsed(printed: readonly (number | undefined)[]): (number | undefined)[] {
    if (!this.hasTimes) {
      const known = printed.filter((time) => time !== undefined)
      if (known.length === 0) return [...printed]
      this.#previous = known[0]
      // `tcpdump -ttt` prints the time since the previous packet, so its times often do not rise.
      this.#areDeltas =
        known[0] === 0 && known.filter((time, i) => time > 0 && time <= (known[i - 1] ?? 0)).length > known.length / 8
    }
    return printed.map((time) => {
      if (time === undefined) return this.#elapsed
      const step = this.#areDeltas ? time : time - this.#previous!
      this.#previous = time
      return (this.#elapsed += step < -DAY / 2 && time < DAY ? step + DAY : step)
    })
  }
}
