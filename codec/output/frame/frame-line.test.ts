import { expect, it } from 'vitest'
import { exampleFrame, findFrames, frameLine, getApi, SIDES } from '../../index.ts'

const fetch = getApi('Fetch')!
const frames = SIDES.map((side) => ({ side, apiKey: 1, version: 13, bytes: exampleFrame(fetch, side, 13) }))

it.each([
  ['', 'alone'],
  ['A request and its answer:\n', 'after a sentence, if the form is chosen'],
])('gives lines from which the frames are found again, %s', async (before) => {
  const text = `${before}${frames.map(frameLine).join('\n')}\n`
  const { frames: found, input } = await findFrames(text, before === '' ? {} : { form: 'frame-lines' })
  expect(input).toMatchObject({ form: 'frame-lines' })
  const all = []
  for await (const { bytes, spec, sure } of found) all.push({ bytes, spec, sure })
  expect(all).toEqual(
    frames.map(({ bytes, ...spec }) => ({ bytes, spec: { format: 'size+header+body', ...spec }, sure: true })),
  )
})

it('leaves out a line that was damaged, and says so', async () => {
  const [request, response] = frames.map(frameLine)
  const { input, count } = await findFrames(`${request!}\n${response!.slice(0, 90)}`)
  expect(count).toBe(1)
  expect(input).toMatchObject({ skipped: [{ line: 2 }] })
})
