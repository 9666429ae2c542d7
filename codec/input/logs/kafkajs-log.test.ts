import { expect, it } from 'vitest'
import { findFrames } from '../../diagnose/find/find-frames.ts'
import { partOf } from '../../frame/value-of.ts'

/** CreateTopics v3 with error 40. Its throttle time could be the correlation id of a v1 response. */
const PAYLOAD = '0,0,0,0,0,0,0,1,0,3,98,97,100,0,40,255,255'
const line = (data: string) =>
  `{"level":"DEBUG","logger":"kafkajs","message":"[Connection] Response CreateTopics(key: 19, version: 3)","error":"no","correlationId":4,"payload":{"type":"Buffer","data":[${data}`

async function framesIn(text: string) {
  return Array.fromAsync((await findFrames(text, { spans: true })).frames)
}

it('reads the API, version and correlation id from the line of each payload', async () => {
  const frames = await framesIn(
    `${line(PAYLOAD)}]}}\r\n{"logger":"kafkajs"}\r\n${line(PAYLOAD).replaceAll(' ', '\u00a0')}]}}\r\n`,
  )
  const spec = { format: 'size+header+body', side: 'response', apiKey: 19, version: 3 }
  expect(frames).toMatchObject(Array(2).fill({ spec, correlationId: 4, sure: true }))
  expect(frames[0]!.layout.problems).toEqual([])
  expect(partOf(frames[0]!.layout, 'body')).toMatchObject({ topics: [{ name: 'bad', errorCode: 40 }] })
})

it('gives a truncated payload no size', async () => {
  expect(await framesIn(line(PAYLOAD.slice(0, 19)))).toMatchObject([
    { spec: { format: 'header+body', apiKey: 19, version: 3 }, correlationId: 4 },
  ])
})

it('loses no other Buffer of the text', async () => {
  const request = '{"type":"Buffer","data":[0,0,0,11,0,18,0,0,0,0,0,1,0,1,97]}'
  expect(await framesIn(`${line(PAYLOAD)}]}}\n${request}`)).toHaveLength(2)
})
