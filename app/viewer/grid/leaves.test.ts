import { expect, it } from 'vitest'
import { diagnose, layoutAsMeant, spliced } from '../../../codec/index.ts'
import { framed } from '../../../codec/testdata/fixtures.ts'
import { prefixLength } from './leaves.ts'

it.each(['', '07', '0007', '00000006'])('shades only the written length "%s" of a string as it was meant', (length) => {
  const bytes = framed(`000c0000 00000001 000163 ${length} 6f7264657273 00000007 0002 6d31`)
  const { layout, explanations } = diagnose(bytes)
  const { changes } = explanations[0]!.fix!
  const meant = layoutAsMeant(layout, layout.subject.read(spliced(bytes, changes)), changes)!
  expect(prefixLength(meant, meant.row('body.GroupId'))).toBe(length.length / 2)
  expect(prefixLength(meant, meant.row('body.MemberId'))).toBe(2)
})
