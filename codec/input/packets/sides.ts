/** Who sent some bytes, by the text around them. */
import type { InputDirection } from '../parsed-input.ts'

/** The side that the words before some bytes name, where they name only one. */
export function directionFromText(words: string): InputDirection | undefined {
  const text = words.slice(-300)
  const request = /request/i.test(text)
  const response = /response|reply/i.test(text)
  if (request === response) return undefined
  return request ? 'client' : 'server'
}
