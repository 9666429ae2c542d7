import { expect, it } from 'vitest'
import { planMessage, type MessagePlan } from '../message/plan.ts'
import { planHeader, resolveHeader } from './header.ts'

const namesOf = ({ table }: MessagePlan): string[] => table.map(({ name }) => name)

it("keeps a frame's header paths apart from those of a header that is decoded as a message", () => {
  expect(namesOf(planMessage(resolveHeader('request', 2), 'header'))).toContain('RequestApiKey')
  expect(namesOf(planHeader('request', 2))).toContain('apiKey')
})
