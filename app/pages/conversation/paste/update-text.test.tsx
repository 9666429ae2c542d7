import { expect, it } from 'vitest'
import { hexDecode, hexEncode } from '../../../../codec/index.ts'
import { startPaste } from '../../../features/paste/active-paste.ts'
import { updateText } from './update-text.ts'

const BROKEN = '000000130012000000000001000568656c6c6f'
const WHOLE = '0000000f0012000000000001000568656c6c6f'
const EDITED = '000000100012000000000001000668656c6c6f21'
const SPACED = hexEncode(hexDecode(EDITED)!, ' ')
const ERROR = 'org.apache.kafka.common.errors.RecordTooLargeException: too big'

/** Edits the first frame, and updates the text. */
async function update(text: string) {
  const paste = startPaste(text)
  await paste.settled()
  const listFrames = () => paste.state.found!.frames.map((frame) => hexEncode(paste.documents.bytesOf(frame)))
  paste.documents.of(paste.state.found!.frames[0]!).replace({ bytes: hexDecode(EDITED)! })
  const edited = listFrames()
  await updateText(paste)
  await paste.settled()
  expect(paste.state.found!.frames.map(({ bytes }) => hexEncode(bytes))).toEqual(edited)
  return paste.state.text
}

it.each([
  [
    `12:00:00 WARN order 4711 failed, frame ${BROKEN} after 3 tries`,
    '# 12:00:00 WARN order 4711 failed, frame … after 3 tries\nHEX',
  ],
  [`注文\nзаказ ${WHOLE} 失敗`, '# 注文\n# заказ … 失敗\nHEX'],
  [`sent ${btoa(String.fromCharCode(...hexDecode(WHOLE)!))} to shop`, '# sent … to shop\nHEX'],
  [`b'${WHOLE.replace(/../g, '\\x$&')}'`, 'HEX'],
  [`hello = b'${WHOLE.replace(/../g, '\\x$&')}'  # mine`, "# hello = b'…'  # mine\nHEX"],
  [`${ERROR} in ${WHOLE} again`, `${ERROR} in … again\nHEX`],
  [
    `00000000: 0000 000f 0012 0000 0000 0001 0005 6865  ..............he\n00000010: 6c6c 6f                                  llo\n${ERROR}`,
    `HEX\n${ERROR}`,
  ],
  [
    '[0, 0, 0, 15, // size\n0, 18, 0, 0, 0, 0, 0, 1, // header\n0, 5, 104, 101, 108, 108, 111]',
    '# […, // size\nHEX\n# …, // header',
  ],
])('keeps the words of %j', async (text, expected) => {
  expect(await update(text)).toBe(expected.replace('HEX', SPACED))
})

it.each([1, 3, 500])('keeps the words of %i log lines, and takes no bytes from them', async (count) => {
  const starts = Array.from(
    { length: count },
    (_, i) => `WARN trace 4bf92f3577b34da6a3ce929d0e0e4736 order ${i} frame `,
  )
  const text = await update([ERROR, ...starts.map((start) => `${start}${WHOLE} failed`)].join('\n'))
  expect(text.split('\n').filter((line) => line.startsWith('#'))).toEqual(starts.map((start) => `# ${start}… failed`))
})

it('keeps the start of a line whose message describes the frame', async () => {
  const header = 'RequestHeader(apiKey=API_VERSIONS, apiVersion=0, clientId=shop, correlationId=1, headerVersion=1)'
  const start = '[2026-01-01 12:00:00,000] DEBUG [Producer clientId=shop] '
  const text = await update(
    `${start}Sending API_VERSIONS request with header ${header} and timeout 30000 to node 1: ApiVersionsRequestData(clientSoftwareName='', clientSoftwareVersion='') (org.apache.kafka.clients.NetworkClient)`,
  )
  expect(text).toContain(start)
})
