import { expect, it } from 'vitest'
import {
  bareSpec,
  base64UrlEncode,
  encodeFrame,
  exampleFrame,
  getApi,
  hexDecode,
  hexEncode,
  listApis,
  type Side,
  SIDES,
} from '../../../../codec/index.ts'
import { isCommonApi, sweep } from '../../../../codec/testdata/levels.ts'
import { createByteDocument } from '../../../document/create-document.ts'
import type { DocumentSource } from '../../../document/source.ts'
import { Paste } from '../../../features/paste/paste.ts'
import { pasteHref } from '../../../features/share/paste-link.ts'
import { siteHrefOfEmbed } from '../../../features/share/embed-link.ts'
import { absoluteUrl } from '../../../routing/router.ts'
import { showLink } from './linked-paste.ts'

const summarise = ({ bytes, spec }: DocumentSource) => ({ hex: hexEncode(bytes), ...bareSpec(spec) })

async function open(href: string) {
  const paste = new Paste()
  history.replaceState(null, '', absoluteUrl(href))
  showLink(paste)
  await paste.settled()
  return paste.state.found!.frames.map((frame) => summarise(paste.documents.of(frame).source()))
}

const stateOf = (bytes: Uint8Array, side: Side, apiKey: number, version: number) =>
  createByteDocument({ id: side, bytes, spec: { format: 'size+header+body', side, apiKey, version } }).store.getState()

it.each(sweep(listApis(), { landing: isCommonApi }))(
  'opens $name as it was shared: alone, as a pair, and truncated',
  async (api) => {
    for (const truncated of [undefined, ...SIDES]) {
      const { hi } = api.versions
      const pair = SIDES.map((side) =>
        stateOf(exampleFrame(api, side, hi).slice(0, side === truncated ? -3 : undefined), side, api.apiKey, hi),
      )
      for (const frames of [pair, pair.slice(1)])
        expect(await open(pasteHref(frames, {}, true))).toEqual(frames.map(summarise))
    }
  },
)

it.each([1000, 1001, 1002])('keeps a long pair apart, also in an old link: %i bytes', async (length) => {
  const header = { correlationId: 7, clientId: '?'.repeat(length) }
  const request = stateOf(encodeFrame({ side: 'request', apiKey: 12, version: 1, header, body: {} }), 'request', 12, 1)
  const pair = [request, stateOf(hexDecode('0000000a00000007000000000000')!, 'response', 12, 1)]
  const old = `?paste#base64=${pair.map(({ bytes }) => base64UrlEncode(bytes)).join('%20')}`
  for (const href of [pasteHref(pair, {}, true), old]) expect(await open(href)).toEqual(pair.map(summarise))
})

const RESPONSE = '#hex=0000000c000000020000000000000000'

it('completes the part of a spec that an embed states', async () => {
  const href = siteHrefOfEmbed(absoluteUrl(`?embed&side=response&apiKey=${getApi('Heartbeat')!.apiKey}${RESPONSE}`))
  expect(await open(href)).toMatchObject([{ side: 'response', apiKey: 12, version: getApi('Heartbeat')!.versions.hi }])
})

it.each(['format=none', 'format=reading:none', 'frame=9&at=none', 'as=none~none&open=none', 'apiKey=x'])(
  'detects the frame of a link with %s',
  async (query) => expect(await open(`?paste&${query}${RESPONSE}`)).toEqual(await open(`?paste${RESPONSE}`)),
)
