/** Formats of fields that depend on names chosen by a client. */
import { describe, expect, it } from 'vitest'
import type { NestedFormat } from './nested-format.ts'
import { userData } from './field-formats.ts'

const format = (name: string): NestedFormat => ({
  name,
  label: name,
  group: 'groups',
  fits: () => true,
  read: () => ({ label: name }),
})
const choose = userData({ stream: format('streams'), sticky: format('sticky') })

describe('the user data of an assignor', () => {
  it('has the format of the name before it', () => {
    expect(choose(new Map([['Name', 'sticky']]))).toMatchObject({ format: { name: 'sticky' }, sure: true })
    expect(choose(new Map([['ProtocolName', 'stream']]))).toMatchObject({ format: { name: 'streams' }, sure: true })
  })

  it.each(['range', 'constructor', '__proto__', 'toString', 'hasOwnProperty', ''])(
    'is recognized from its bytes if the name is "%s"',
    (name) => {
      expect(choose(new Map([['Name', name]]))).toMatchObject([
        { format: { name: 'streams' }, sure: false, isOnlyOffered: false },
        { format: { name: 'sticky' }, sure: false, isOnlyOffered: true },
      ])
    },
  )
})
