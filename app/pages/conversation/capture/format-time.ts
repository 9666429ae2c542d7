/** Formats the times in the lists of a capture. */

/** Seconds since the first packet: `0.051`, `71.3`, `2:03:07`. */
export function formatCaptureTime(micros: number | undefined): string {
  if (micros === undefined) return ''
  // Log segments can have older batches after newer ones, which gives negative times.
  if (micros < 0) return `-${formatCaptureTime(-micros)}`
  const seconds = micros / 1e6
  if (seconds < 100) return seconds.toFixed(3).slice(0, 6)
  if (seconds < 1000) return seconds.toFixed(1)
  const [hours, minutes, rest] = [seconds / 3600, (seconds / 60) % 60, seconds % 60].map((part) =>
    String(Math.floor(part)),
  )
  return `${hours!}:${minutes!.padStart(2, '0')}:${rest!.padStart(2, '0')}`
}
