/** The text of a pasted value. It stays in memory, and only its sizes become the page's input. */
import { useEffect, useEffectEvent, useState } from 'react'
import { formatCount, isCodec, measureCompressed, utf8Encode } from '../../../../codec/index.ts'
import type { CalculatorInput } from '../../../features/calculator/use-linked-input.ts'
import { warn } from '../../../ui/messages.ts'

/** The page does not respond while it compresses. */
const MAX_COMPRESSED_BYTES = 32 << 20
const TYPING_PAUSE_MS = 150

interface PastedValue {
  readonly text: string
  readonly isMeasuring: boolean
  readonly setText: (text: string) => void
  /** Changes other boxes, and drops what they outdate. */
  readonly change: (changes: CalculatorInput) => void
}

export function usePastedValue(input: CalculatorInput, setInput: (input: CalculatorInput) => void): PastedValue {
  const [text, setText] = useState('')
  const [hasFailed, setHasFailed] = useState(false)
  const { codec = '', compressed } = input
  const isMeasuring = text !== '' && isCodec(codec) && compressed === undefined && !hasFailed
  const keepSize = useEffectEvent((size: number) => setInput({ ...input, compressed: String(size) }))
  useEffect(() => {
    if (!isMeasuring || !isCodec(codec)) return undefined
    let isCurrent = true
    const fail = (reason: string): void => {
      setHasFailed(true)
      warn(`The value is not compressed: ${reason}`)
    }
    const timer = setTimeout(() => {
      const bytes = utf8Encode(text)
      if (bytes.length > MAX_COMPRESSED_BYTES) fail(`it has over ${formatCount(MAX_COMPRESSED_BYTES, 'byte')}.`)
      else
        measureCompressed(codec, bytes).then(
          (size) => isCurrent && keepSize(size),
          () => isCurrent && fail(`${codec} could not be loaded. Check your connection, and reload the page.`),
        )
    }, TYPING_PAUSE_MS)
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [isMeasuring, codec, text])
  const change = (changes: CalculatorInput, next = 'value' in changes ? '' : text): void => {
    const isOutdated = 'value' in changes || 'codec' in changes
    setText(next)
    if (isOutdated) setHasFailed(false)
    setInput({ ...input, ...changes, ...(isOutdated && { compressed: undefined }) })
  }
  return { text, isMeasuring, change, setText: (next) => change({ value: String(utf8Encode(next).length) }, next) }
}
