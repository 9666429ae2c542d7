/** A name with API, side and version also names a message that has one mistake. */
import { expect, it } from 'vitest'
import { spliced } from '../../bytes/byte-arrays.ts'
import {
  decodeFrame,
  diagnoseFound,
  exampleFrame,
  findFrames,
  type FoundFrame,
  hexEncode,
  listApis,
  nameOpenVersions,
  SIDES,
  smallestFrame,
  sourceLiteral,
} from '../../index.ts'
import { isCommonApi, sweep } from '../../testdata/levels.ts'

async function find(name: string, hex: string): Promise<FoundFrame> {
  const { frames } = await findFrames(`var ${name} = []byte{${hex.replace(/../g, '0x$&, ')}}`)
  for await (const frame of frames) return frame
  throw new Error('no frame')
}

const fixed = (frame: FoundFrame): string =>
  hexEncode(spliced(frame.bytes, diagnoseFound(frame).explanations[0]?.fix?.changes ?? []))

const withHostLength = (length: string): string =>
  `0000000000000000000002${length}6b696c6e2d322e6578616d706c650000238400`
const [SOUND, BROKEN] = [withHostLength('0f'), withHostLength('000e')]
const NAME = 'findCoordinatorResponseV3'

it.each([NAME, 'FIND_COORDINATOR_RESP_V3', 'findCoordinatorV3Response'])('reads a broken body as %s', async (name) => {
  const frame = await find(name, BROKEN)
  expect(frame).toMatchObject({ spec: { format: 'body', apiKey: 10, version: 3 }, sure: false, isHinted: true })
  expect(fixed(frame)).toBe(SOUND)
})

it.each([
  ['a header', `0000123400${BROKEN}`, `0000123400${SOUND}`],
  ['a length without its +1', withHostLength('0e'), SOUND],
  ['no tag buffer', SOUND.slice(0, -2), SOUND],
  ['a spare byte', `${SOUND}00`, SOUND],
])('fixes a named message with %s', async (_, broken, sound) => {
  expect(fixed(await find(NAME, broken))).toBe(sound)
})

it.each([
  ['no version', 'findCoordinatorResponse', BROKEN],
  ['no side', 'findCoordinatorV3', BROKEN],
  ['a version that does not exist', 'findCoordinatorResponseV99', BROKEN],
  ['another sound message', 'leaveGroupRequestV1', '0b6c696272646b61666b6106322e302e3200'],
  ['a value', NAME, '00000000070a6e6f72746804'],
  ['random bytes', 'heartbeatResponseV4', 'c7e1d9f3a8b6'],
  ['a fragment', 'metadataRequestV6', '0100'],
])('ignores a name with %s', async (_, name, hex) => {
  expect((await find(name, hex)).isHinted).toBeUndefined()
})

it.each(sweep(listApis(), { landing: isCommonApi }))(
  'reads the frames and bodies of $name by the names that Copy gives them',
  { tags: 'landing' },
  async (api) => {
    const { apiKey, name, versions } = api
    for (const [version, makeFrame, language] of [
      [versions.lo, exampleFrame, 'go'],
      [versions.hi, smallestFrame, 'python'],
    ] as const)
      for (const format of ['size+header+body', 'body'] as const) {
        const copies = SIDES.flatMap((side) => {
          const layout = decodeFrame(makeFrame(api, side, version), { side, apiKey, version })
          const bytes = layout.bytes.subarray(format === 'body' ? layout.start(layout.row('body')) : 0)
          const code = sourceLiteral(bytes, language, `${name} ${side} v${version} ${format === 'body' ? 'body' : ''}`)
          return bytes.length === 0 ? [] : { code, spec: { format, side, apiKey, version } }
        })
        for (const pasted of [copies, copies.slice(1)].filter(({ length }) => length > 0)) {
          const text = pasted.map(({ code }) => code).join('\n\n')
          const specs = []
          for await (const { spec } of (await findFrames(text)).frames) specs.push(spec)
          expect(specs, text).toMatchObject(pasted.map(({ spec }) => spec))
        }
      }
  },
)

it.each([5, 6, 7])('leaves no version open if the name says v%i', async (version) => {
  const bytes = exampleFrame(listApis()[0]!, 'response', version)
  const { spec, candidates } = await find(`produceResponseV${version}`, hexEncode(bytes))
  expect(spec).toMatchObject({ apiKey: 0, version })
  expect(nameOpenVersions(bytes, spec, candidates)).toBeUndefined()
})
